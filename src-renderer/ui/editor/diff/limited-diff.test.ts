import fc from 'fast-check';
import { expect, it, onTestFinished, vi } from 'vitest';
import { limitedDiff } from './limited-diff';

/** Each look at the clock takes that long, however busy the machine is. */
function clockSteps(ms: number): void {
  let now = 0;
  const clock = vi.spyOn(performance, 'now').mockImplementation(() => (now += ms));
  onTestFinished(() => clock.mockRestore());
}

// The library alone took 6 s for a tenth of these texts, and its time grows with the square of their length.
it('compares large texts that repeat themselves without holding up the window', () => {
  const ones = '1,'.repeat(690_000);
  clockSteps(0);
  const changes = limitedDiff(`[${ones}1]`, `[${ones.slice(8)}x]`);
  expect(changes).toEqual([{ fromA: 1_379_993, toA: 1_380_002, fromB: 1_379_993, toB: 1_379_994 }]);
});

it('tells each change of a text that does not', () => {
  clockSteps(0);
  const numbers = Array.from({ length: 20_000 }, (_, at) => at).join();
  const changes = limitedDiff(numbers, numbers.replace(',7,', ',seven,').replace(',19000,', ',a,'));
  expect(changes).toHaveLength(2);
});

it.each([1000, 4000])('finds the changes around megabytes that repeat after %i characters', (period) => {
  const text = `${'1'.repeat(period)}2`.repeat(3_000_000 / period);
  clockSteps(0);
  expect(limitedDiff(`a${text}a`, `bb${text}b`).map(({ fromB, toB }) => toB - fromB)).toEqual([2, 1]);
});

it('gives rough changes for what is left when its time is up', () => {
  const lines = Array.from({ length: 20_000 }, (_, at) => `line ${at}\n`).join('');
  const count = () => limitedDiff(lines, lines.replaceAll('000\n', '000!\n')).length;
  clockSteps(0);
  expect(count()).toBe(19);
  clockSteps(100);
  expect(count()).toBe(3);
});

it.each([5000, 7])(
  'its changes turn one text of %i different words into the other, and split no letter',
  (kinds) => {
    const words = Array.from({ length: 5000 }, (_, at) => `${at % kinds}😀`);
    const edit = fc.tuple(fc.nat(5000), fc.nat(900), fc.constantFrom('', '😁', '7😀', '\u{1fa00}', 'x'));
    fc.assert(
      fc.property(fc.array(edit), (edits) => {
        const before = words.join('');
        const after = edits.reduce((all, each) => all.toSpliced(...each), words).join('');
        let changed = before;
        for (const { fromA, toA, fromB, toB } of limitedDiff(before, after).toReversed()) {
          expect(after.slice(fromB, toB)).not.toMatch(/\p{Surrogate}/u);
          changed = changed.slice(0, fromA) + after.slice(fromB, toB) + changed.slice(toA);
        }
        expect(changed === after).toBe(true);
      }),
      { numRuns: 30 },
    );
  },
);
