import { expect, test } from 'vitest';
import { compactionPoint, keptByDefault } from './compaction';

test.each([
  [1n, 11n, null],
  [1n, 41n, 31n],
  [1000n, 2001n, 1900n],
])('by default, the revisions %s to %s are compacted at %s', (oldest, newest, point) => {
  expect(compactionPoint({ oldest, newest }, keptByDefault({ oldest, newest }))).toBe(point);
});
