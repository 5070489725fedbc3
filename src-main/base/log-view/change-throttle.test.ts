import { expect, it, onTestFinished, vi } from 'vitest';
import { ChangeThrottle } from './change-throttle';

it('reports a flood twice a second up to its last row, and the next change at once', () => {
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  let rows = 0;
  const told: number[] = [];
  const pace = new ChangeThrottle(() => told.push(rows));
  while (rows < 3200) {
    pace.changed(++rows);
    vi.advanceTimersByTime(1 - (rows % 2));
  }
  vi.runAllTimers();
  pace.changed(++rows);
  expect(told.slice(998)).toEqual([999, 1000, 2000, 3000, 3200, 3201]);
});
