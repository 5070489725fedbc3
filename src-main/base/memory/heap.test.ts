import { setFlagsFromString } from 'node:v8';
import { runInNewContext } from 'node:vm';
import { expect, it, onTestFinished, vi } from 'vitest';
import { limitHeapGrowth } from './heap';

vi.mock('node:v8', { spy: true });

const growth = () => vi.mocked(setFlagsFromString).mock.lastCall?.[0];

it('gives the heap more room only for a while after a full collection', async () => {
  setFlagsFromString('--expose-gc');
  const collect = runInNewContext('gc') as () => void;
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] });
  const limit = limitHeapGrowth();
  onTestFinished(async () => {
    await limit.dispose();
    vi.useRealTimers();
  });
  expect(growth()).toBe('--heap-growing-percent=30');

  for (let round = 0; round < 2; round++) {
    collect();
    await vi.waitFor(() => expect(growth()).toBe('--heap-growing-percent=100'));
    vi.advanceTimersByTime(5000);
    expect(growth()).toBe('--heap-growing-percent=30');
  }
});
