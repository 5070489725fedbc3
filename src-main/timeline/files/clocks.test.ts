import { expect, it } from 'vitest';
import { momentsOf, stands, wins } from '../../raft/moments.fixture';
import { estimateClocks } from './clocks';

it.each([
  ['won', wins(0, 'a', 'b', 2)],
  ['lost', stands(0, 'a', 2)],
])('a term that comes again after a restore moves no clock, if it was %s before', (_how, before) => {
  const moments = momentsOf([...before, ...wins(3_600_000, 'a', 'b', 2)]);
  expect(estimateClocks(['a', 'b'], moments).filter(({ isCorrected }) => isCorrected)).toEqual([]);
});
