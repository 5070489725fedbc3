import { expect, it } from 'vitest';
import { momentsOf, stands, wins } from '../../raft/moments.fixture';
import { estimateClocks } from './clocks';

it.each([
  ['won', wins(0, 'a', 'b', 2)],
  ['lost', stands(0, 'a', 2)],
])('a term that comes again after a restore moves no clock, if it was %s before', async (_how, before) => {
  const moments = momentsOf([...before, ...wins(3_600_000, 'a', 'b', 2)]);
  const clocks = await estimateClocks(['a', 'b'], moments, false);
  expect(clocks.filter(({ isCorrected }) => isCorrected)).toEqual([]);
});

it('very many votes do not hold the event loop', async () => {
  const election = momentsOf(wins(0, 'a', 'b', 2));
  const moments = Array.from({ length: 50_000 }, () => election).flat();
  let hasTurned = false;
  setImmediate(() => (hasTurned = true));
  await estimateClocks(['a', 'b'], moments, false);
  expect(hasTurned).toBe(true);
});
