import { expect, it } from 'vitest';
import { type Life, note, rowsOf } from './lives';

function livesOf(...changes: [created: number, revision: number, version: number][]): Life[] {
  const lives: Life[] = [];
  for (const [created, revision, version] of changes) {
    const change = {
      createRevision: BigInt(created),
      modRevision: BigInt(revision),
      version: BigInt(version),
    };
    note(lives, change, version === 0);
  }
  return lives;
}

it('any part of the rows is that part of all rows', () => {
  const lives = livesOf([2, 2, 1], [2, 3, 2], [0, 4, 0], [6, 6, 1], [0, 7, 0], [9, 12, 3]);
  const all = rowsOf(lives, 0, 100);
  expect(all.map((row) => (row.kind === 'version' ? row.version : `-${row.revision}`))).toEqual([
    3,
    2,
    1,
    '-7',
    1,
    '-4',
    2,
    1,
  ]);
  for (let from = 0; from <= all.length; from++)
    for (let to = from; to <= all.length + 1; to++)
      expect(rowsOf(lives, from, to)).toEqual(all.slice(from, to));
});

it('a life has a row for each of its versions, without having seen them', () => {
  expect(rowsOf(livesOf([5, 9_000_000, 100_000]), 99_999, 100_500)).toEqual([
    { kind: 'version', created: '5', upTo: '9000000', version: 1, hasPrevious: false },
  ]);
});
