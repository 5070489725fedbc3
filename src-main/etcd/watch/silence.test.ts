import { expect, it, onTestFinished, vi } from 'vitest';
import { EtcdChannel } from '../links/channel';
import { EndpointLink } from '../links/endpoint-link';
import { STRETCHED_MS } from '../patience';
import { Silence } from './silence';

it.each([
  [0, 15_000, 'nothing arrives'],
  [0, STRETCHED_MS, 'bytes keep arriving'],
  [1, 2 * STRETCHED_MS, 'bytes keep arriving'],
])('after %i stalls, a watch that is behind ends in %i ms while %s', (count, limitMs, traffic) => {
  vi.useFakeTimers();
  const link = new EndpointLink(new EtcdChannel('http://127.0.0.1:1'), Date.now, vi.fn());
  vi.spyOn(link, 'probe').mockResolvedValue(true);
  if (traffic === 'bytes keep arriving')
    vi.spyOn(link.channel, 'whenIdle').mockReturnValue({ dispose: vi.fn() });
  const end = vi.fn();
  const silence = new Silence({
    link,
    proxy: null,
    stalls: { count },
    ask: vi.fn(),
    confirm: vi.fn(),
    end,
  });
  onTestFinished(() => {
    silence.dispose();
    link.dispose();
    vi.useRealTimers();
  });
  silence.heard();
  silence.expectEvents(true);
  vi.advanceTimersByTime(limitMs - 1);
  expect(end).not.toHaveBeenCalled();
  vi.advanceTimersByTime(1);
  expect(end).toHaveBeenCalledExactlyOnceWith(expect.objectContaining({ code: 'DEADLINE_EXCEEDED' }));
});
