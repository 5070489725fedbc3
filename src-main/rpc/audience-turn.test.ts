import { setImmediate as nextTurn } from 'node:timers/promises';
import { expect, it, onTestFinished, vi } from 'vitest';
import { audienceTurn } from './audience-turn';

it('the audience rests three times as long as it has worked', async () => {
  vi.useFakeTimers({ toFake: ['setTimeout', 'performance'] });
  onTestFinished(() => void vi.useRealTimers());
  let served = 0;
  const work = () => {
    served++;
    vi.advanceTimersByTime(5);
  };
  for (let call = 0; call < 5; call++) void audienceTurn(undefined).then(work);
  const servedAfter = async (ms: number) => {
    vi.advanceTimersByTime(ms);
    for (let turn = 0; turn < 10; turn++) await nextTurn();
    return served;
  };
  expect(await servedAfter(0)).toBe(2);
  expect(await servedAfter(29)).toBe(2);
  expect(await servedAfter(1)).toBe(4);
  expect(await servedAfter(30)).toBe(5);
});
