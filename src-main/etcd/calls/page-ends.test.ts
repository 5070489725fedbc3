import { expect, it } from 'vitest';
import { pageEnds } from './page-ends';

it.each([
  [
    'go on while pages have enough keys, and then take wider steps',
    'a/03x',
    'a/07y',
    [0, 0, 10, 9, 0, 0, 0],
    ['a/08', 'a/09', 'a/0:', 'a/0;', 'a/1', 'a/2', 'a/3'],
  ],
  ['take no wider steps than the first byte', 'a', 'c', [0, 0, 0], ['d', 'e', 'f']],
  ['are not guessed after the last byte', 'a', '\xff', [], []],
])('the ends of pages %s', (_, first, last, sizes, expected) => {
  const ends = pageEnds(Buffer.from(first), Buffer.from(last, 'latin1'), 10);
  const guessed = [0, ...sizes].map((keys) => ends.next(keys).value);
  expect(guessed.map((end) => end && Buffer.from(end).toString())).toEqual([...expected, undefined]);
});
