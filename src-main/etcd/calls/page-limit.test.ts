import { expect, it } from 'vitest';
import { maxNames, maxValuesAfter } from './page-limit';

const MB = 1_000_000;
const page = (...sizes: number[]) =>
  sizes.map((size) => ({ key: new Uint8Array(20), value: new Uint8Array(size) }));

it.each([
  ['a small database', page(1), 5 * MB, 0, Infinity],
  ['a million small values', page(100, 100, 100), 200 * MB, 1_000_000, Infinity],
  ['tiny values in a database that has room for large ones', page(1), 600 * MB, 1000, 23],
  ['large values among a million tiny ones', page(1), 700 * MB, 1_000_000, 27],
  ['a page that ends with the first large value', page(1, 1, MB), 600 * MB, 500_000, 23],
  ['values of kilobytes before the large ones', page(8000), 600 * MB, 100_000, 23],
  ['a server that hides its size', page(1), null, 1_000_000, 16],
])('the most keys in a page, with %s', (_, last, bytes, keys, max) => {
  expect(maxValuesAfter(last, { bytes, keys })).toBe(max);
});

it.each([
  ['a small database', 5 * MB, 0, Infinity],
  ['keys that are not counted yet', 600 * MB, 0, 23],
  ['large values', 600 * MB, 1000, 62],
  ['a million small values', 200 * MB, 1_000_000, 125_829],
  ['a server that hides its size', null, 1000, Infinity],
])('the most keys in a page without values, with %s', (_, bytes, keys, max) => {
  expect(maxNames({ bytes, keys })).toBe(max);
});
