import { afterEach, expect, it, vi } from 'vitest';
import { setAwakeTimeout } from './awake';

afterEach(() => void vi.useRealTimers());

it('acts after its time, once, unless it is cancelled', () => {
  vi.useFakeTimers();
  const [act, cancelled] = [vi.fn(), vi.fn()];
  setAwakeTimeout(5000, act);
  setAwakeTimeout(5000, cancelled)();
  vi.advanceTimersByTime(4999);
  expect(act).not.toHaveBeenCalled();
  vi.advanceTimersByTime(60_000);
  expect(act).toHaveBeenCalledOnce();
  expect(cancelled).not.toHaveBeenCalled();
});

it('does not count the time in which the page was frozen', async () => {
  const act = vi.fn();
  const cancel = setAwakeTimeout(100, act);
  const until = performance.now() + 200;
  while (performance.now() < until);
  await new Promise((resolve) => setTimeout(resolve));
  expect(act).not.toHaveBeenCalled();
  cancel();
});
