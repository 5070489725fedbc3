import { expect, it } from 'vitest';
import { keysFor, roomAfter } from './value-pages';

/** The sizes of the first pages of values of 2 kB. */
function pages(tookMs: (bytes: number) => number): number[] {
  let limit = 4;
  return Array.from({ length: 4 }, () => {
    const bytes = limit * 2000;
    return (limit = keysFor(roomAfter(bytes, tookMs(bytes)), limit, { keys: limit, bytes }));
  });
}

it.each([
  ['grow step by step over a fast link', () => 5, [16, 64, 256, 1024]],
  ['stay well within their deadline at 10 kB a second', (bytes: number) => bytes / 10, [16, 64, 76, 76]],
  ['do not shrink to nothing when the server is slow', () => 25_000, [16, 51, 51, 51]],
])('pages %s', (_, tookMs, sizes) => {
  expect(pages(tookMs)).toEqual(sizes);
});
