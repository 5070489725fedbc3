import { expect, it, onTestFinished, vi } from 'vitest';
import { Lineage } from '../client/lineage';
import { AdaptiveTimeouts } from '../adaptive-timeouts';
import { Lag } from './lag';

it('a watch on a slow link is behind after a second and one round trip, until its member answers', () => {
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  const [lineage, ask, tell] = [new Lineage(), vi.fn(), vi.fn()];
  const confirm = () => Promise.resolve();
  const lag = new Lag({
    lineage,
    timeouts: new AdaptiveTimeouts(2000),
    covered: () => 5n,
    ask,
    confirm,
    tell,
  });
  onTestFinished(() => lag.dispose());

  lineage.reached(8n);
  vi.advanceTimersByTime(500);
  expect(ask).toHaveBeenCalledOnce();
  vi.advanceTimersByTime(2499);
  expect(tell).not.toHaveBeenCalled();
  vi.advanceTimersByTime(1);
  lag.heard(8n);
  expect(tell.mock.calls).toEqual([[8n], [null]]);
});

it('a watch that falls further behind is not live when it reaches an old revision', () => {
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  const [lineage, ask, tell] = [new Lineage(), vi.fn(), vi.fn()];
  const confirm = () => Promise.resolve();
  const lag = new Lag({ lineage, timeouts: new AdaptiveTimeouts(0), covered: () => 0n, ask, confirm, tell });
  onTestFinished(() => lag.dispose());

  for (let revision = 1n; revision <= 10n; revision++) {
    lineage.reached(revision);
    vi.advanceTimersByTime(1000);
  }
  lag.heard(5n);
  expect(tell).not.toHaveBeenCalledWith(null);
  lag.heard(10n);
  expect(tell).toHaveBeenLastCalledWith(null);
});

it('a promise that is not sure does not count right after events, and later events undo it', () => {
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  const [lineage, ask, tell] = [new Lineage(), vi.fn(), vi.fn()];
  const confirm = () => Promise.resolve();
  const lag = new Lag({ lineage, timeouts: new AdaptiveTimeouts(0), covered: () => 5n, ask, confirm, tell });
  onTestFinished(() => lag.dispose());

  lineage.reached(9n);
  lag.heard(9n, false);
  vi.advanceTimersByTime(5000);
  expect(tell).not.toHaveBeenCalled();
  lag.heardEvents(5n);
  lag.heard(9n, false);
  vi.advanceTimersByTime(1000);
  expect(tell.mock.calls).toEqual([[9n]]);
  lag.heard(9n, false);
  expect(tell).toHaveBeenLastCalledWith(null);
});
