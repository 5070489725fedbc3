import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { Failure } from '../base/failure';
import { noTokens } from '../etcd/auth/token';
import { plainSecurity } from '../etcd/tls/security';
import { MemberProbe, type ProbeOwner } from './probe';

beforeEach(() => void vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout', 'performance'] }));
afterEach(() => void vi.useRealTimers());

/** A probe whose calls wait for a token from `get`. */
function probeOf(get: () => Promise<string>, owner: Partial<ProbeOwner> = {}): MemberProbe {
  return new MemberProbe('http://127.0.0.1:1', {
    clock: () => 0,
    channelOptions: { security: plainSecurity, tokens: { ...noTokens, at: () => ({ ...noTokens, get }) } },
    endpoints: () => 1,
    isLocal: false,
    refreshMs: () => 1000,
    hurriedMs: () => null,
    changed: () => undefined,
    identified: () => undefined,
    answered: () => undefined,
    ...owner,
  });
}

it('a bug in one call is told, and the member is asked again', async () => {
  let asked = 0;
  const probe = probeOf(() => {
    asked++;
    return Promise.reject(new Error('a bug'));
  });
  probe.update({ url: probe.url, name: 'n1', running: true });
  await expect(probe.ask()).rejects.toThrow('a bug');
  expect(vi.getTimerCount()).toBe(1);
  const [second, third] = [probe.ask(), probe.ask()];
  await expect(second).rejects.toThrow('a bug');
  await expect(third).rejects.toThrow('a bug');
  await expect(probe.ask()).rejects.toThrow('a bug');
  expect(asked).toBe(4);
  probe.dispose();
  expect(vi.getTimerCount()).toBe(0);
});

it('a member whose process is another one before the call under way has ended is asked again', async () => {
  let cancel = (): void => undefined;
  const probe = probeOf(
    () =>
      new Promise((_, reject) => {
        cancel = () => reject(new Failure('CANCELLED', { action: 'Status' }));
      }),
  );
  probe.update({ url: probe.url, name: 'n1', running: true });
  const asked = probe.ask();
  probe.update({ url: probe.url, name: 'n1', running: false });
  probe.update({ url: probe.url, name: 'n1', running: true });
  expect(vi.getTimerCount()).toBe(0);
  cancel();
  await asked;
  expect(vi.getTimerCount()).toBe(1);
  probe.dispose();
});

it('a remote member whose troubles never end is asked four times a second in the long run', async () => {
  const get = vi.fn(() => Promise.reject(new Failure('NO_LEADER', { endpoint: 'a' })));
  const probe = probeOf(get, { clock: () => performance.now(), hurriedMs: () => 25 });
  probe.update({ url: probe.url, name: 'n1', running: true });
  await vi.advanceTimersByTimeAsync(10_000);
  expect(get.mock.calls.length).toBeGreaterThanOrEqual(400);
  await vi.advanceTimersByTimeAsync(20_000);
  get.mockClear();
  await vi.advanceTimersByTimeAsync(10_000);
  expect(get).toHaveBeenCalledTimes(40);
  probe.dispose();
});

it('thirty remote members in trouble share the fast calls of five', async () => {
  const get = vi.fn(() => Promise.reject(new Failure('NO_LEADER', { endpoint: 'a' })));
  const probe = probeOf(get, { clock: () => performance.now(), endpoints: () => 30 });
  probe.update({ url: probe.url, name: 'n1', running: true });
  await vi.advanceTimersByTimeAsync(3000);
  expect(30 * get.mock.calls.length).toBeLessThan(5.5 * (3000 / 25));
  probe.dispose();
});

it('a member in trouble is asked every two seconds, however long the interval is', async () => {
  const get = vi.fn(() => Promise.reject(new Failure('NO_LEADER', { endpoint: 'a' })));
  const probe = probeOf(get, { clock: () => performance.now(), refreshMs: () => 60_000 });
  probe.update({ url: probe.url, name: 'n1', running: true });
  await vi.advanceTimersByTimeAsync(11_000);
  get.mockClear();
  await vi.advanceTimersByTimeAsync(10_000);
  expect(get).toHaveBeenCalledTimes(5);
  probe.dispose();
});

it('a shorter interval applies before the longer one has run out', async () => {
  let refreshMs = 60_000;
  const probe = probeOf(() => Promise.reject(new Failure('AUTH_REQUIRED', { endpoint: 'a' })), {
    clock: () => performance.now(),
    refreshMs: () => refreshMs,
  });
  const ask = vi.spyOn(probe, 'ask');
  probe.update({ url: probe.url, name: 'n1', running: true });
  await vi.advanceTimersByTimeAsync(20_000);
  expect(ask).toHaveBeenCalledTimes(1);
  refreshMs = 1000;
  await vi.advanceTimersByTimeAsync(2000);
  expect(ask).toHaveBeenCalledTimes(2);
  probe.dispose();
});
