import fc from 'fast-check';
import { expect, it } from 'vitest';
import { Ranking } from './ranking';

const namesOf = (ranking: Ranking) =>
  Array.from({ length: ranking.size }, (_, at) => Buffer.from(ranking.at(at)).toString());

/** In ascending order. Neighbours above 2^53 are the same double. */
const numbers = [
  '-9007199254740993',
  '-9007199254740992',
  '-1.5',
  '0',
  '9',
  '10',
  '1e3',
  '9007199254740992',
  '9007199254740993',
];
const cells = [null, ...numbers, '', '1a', 'a', 'ab', 'b'.repeat(500), 'é'];

it('equals a plain sort after any changes', () => {
  const name = fc.string({ unit: fc.constantFrom('a', 'b', '/'), minLength: 1, maxLength: 3 });
  const changes = fc.array(fc.tuple(name, fc.option(fc.nat(cells.length - 1))), { size: 'medium' });
  fc.assert(
    fc.property(changes, (all) => {
      const [ranking, plain] = [new Ranking(), new Map<string, number>()];
      for (const [of, cell] of all) {
        if (cell === null) {
          ranking.delete(Buffer.from(of));
          plain.delete(of);
        } else {
          ranking.set(Buffer.from(of), cells[cell] ?? null);
          plain.set(of, cell);
        }
      }
      const sorted = [...plain].sort(([a, one], [b, other]) => one - other || (a < b ? -1 : 1));
      expect(namesOf(ranking)).toEqual(sorted.map(([of]) => of));
    }),
  );
});
