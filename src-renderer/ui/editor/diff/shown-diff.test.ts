import { expect, it } from 'vitest';
import { shownDiff } from './shown-diff';

it('ends both texts after 25,000 changed lines', () => {
  const { before, after, changes, isCut } = shownDiff(
    `same\n${'a\n'.repeat(1e5)}a`,
    `same\n${'b\n'.repeat(1e5)}b`,
  );
  expect(isCut).toBe(true);
  expect([before, after].map((text) => text.split('\n').length)).toEqual([25_002, 25_002]);
  expect(changes).toEqual([{ fromA: 5, toA: before.length, fromB: 5, toB: after.length }]);
});

it('does not count the lines that are the same', () => {
  const same = 'same\n'.repeat(1e5);
  expect(shownDiff(`${same}a`, `${same}b`)).toMatchObject({ after: `${same}b`, isCut: false });
});
