import { setImmediate as nextTurn } from 'node:timers/promises';
import { expect, it, onTestFinished, vi } from 'vitest';
import { audienceTurn } from './audience-turn';

it.each([
  { turnMs: 5, turns: 2, restMs: 30 },
  { turnMs: 60_000, turns: 1, restMs: 1000 },
])('the audience rests $restMs ms after $turns turns of $turnMs ms', async ({ turnMs, turns, restMs }) => {
  vi.useFakeTimers({ toFake: ['setTimeout', 'performance'] });
  onTestFinished(() => void vi.useRealTimers());
  let served = 0;
  const work = () => {
    served++;
    vi.advanceTimersByTime(turnMs);
  };
  for (let call = 0; call < 2 * turns; call++) void audienceTurn(undefined).then(work);
  const servedAfter = async (ms: number) => {
    vi.advanceTimersByTime(ms);
    for (let turn = 0; turn < 10; turn++) await nextTurn();
    return served;
  };
  expect(await servedAfter(0)).toBe(turns);
  expect(await servedAfter(restMs - 1)).toBe(turns);
  expect(await servedAfter(1)).toBe(2 * turns);
  // The last rest has to end before the next test.
  await servedAfter(restMs);
});
