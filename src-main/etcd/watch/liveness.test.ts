import { expect, it, onTestFinished, vi } from 'vitest';
import { EtcdChannel } from '../client/channel';
import { Upstream } from '../client/upstream';
import { MAX_EXTENDED_MS } from '../adaptive-timeouts';
import { WatchLiveness } from './liveness';

it.each([
  [0, 15_000, 'nothing arrives'],
  [0, MAX_EXTENDED_MS, 'bytes keep arriving'],
  [1, 2 * MAX_EXTENDED_MS, 'bytes keep arriving'],
])('after %i stalls, a watch that is behind ends in %i ms while %s', (count, limitMs, traffic) => {
  vi.useFakeTimers();
  const upstream = new Upstream(new EtcdChannel('http://127.0.0.1:1'), Date.now, vi.fn());
  vi.spyOn(upstream, 'probe').mockResolvedValue(true);
  if (traffic === 'bytes keep arriving')
    vi.spyOn(upstream.channel, 'whenIdle').mockReturnValue({ dispose: vi.fn() });
  const end = vi.fn();
  const liveness = new WatchLiveness({
    upstream,
    proxy: null,
    stalls: { count },
    ask: vi.fn(),
    confirm: vi.fn(),
    end,
  });
  onTestFinished(() => {
    liveness.dispose();
    upstream.dispose();
    vi.useRealTimers();
  });
  liveness.heard();
  liveness.expectEvents(true);
  vi.advanceTimersByTime(limitMs - 1);
  expect(end).not.toHaveBeenCalled();
  vi.advanceTimersByTime(1);
  expect(end).toHaveBeenCalledExactlyOnceWith(expect.objectContaining({ code: 'DEADLINE_EXCEEDED' }));
});
