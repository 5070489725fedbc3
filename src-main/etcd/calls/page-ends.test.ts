import { expect, it } from 'vitest';
import { PageEnds } from './page-ends';

/** A hundred keys are enough, and each page takes a millisecond. */
it.each([
  [
    'go on while pages have enough keys, and then take wider steps',
    ['a/03x', 'a/07y', 100],
    [0, 0, 100, 99, 0, 0, 0],
    ['a/08', 'a/09', 'a/0:', 'a/0;', 'a/1', 'a/2', 'a/3', 'a0'],
  ],
  ['take no wider steps than the first byte', ['a', 'c', 100], [0, 0, 0], ['d', 'e', 'f', undefined]],
  ['are not guessed after the last byte', ['a', '\xff', 100], [], [undefined]],
  [
    'are no longer guessed when bad guesses in a row have taken their time',
    ['a/0', 'a/1', 1.5],
    [0, 100, 0, 0],
    ['a/2', 'a/3', 'a/4', 'a0', undefined],
  ],
] as const)('the ends of pages %s', (_, [first, last, budgetMs], sizes, expected) => {
  const ends = new PageEnds(budgetMs);
  ends.startAfter(Buffer.from(first), Buffer.from(last, 'latin1'), 1600);
  const guessed = [ends.next()];
  for (const keys of sizes) {
    ends.brought(keys, 1);
    guessed.push(ends.next());
  }
  expect(guessed.map((end) => end && Buffer.from(end).toString())).toEqual(expected);
});

it('a long key does not cause a call for each of its bytes', () => {
  const ends = new PageEnds(Infinity);
  const long = 'a'.repeat(10_000);
  ends.startAfter(Buffer.from(`${long}0`), Buffer.from(`${long}1`), 1600);
  let calls = 0;
  for (; ends.next(); calls++) ends.brought(0, 1);
  expect(calls).toBe(100);
});
