import { expect, it, onTestFinished, vi } from 'vitest';
import { Failure } from '../../base/failure';
import { silentLog } from '../../base/log';
import { attempts, type Task } from './attempts';
import { EtcdChannel } from './channel';
import { Upstream } from './upstream';
import { HeldWrites } from './held-writes';
import { Retries } from './retries';

it('a write that is cancelled while a member refuses it does not wait for a leader again', async () => {
  const endpoint = 'http://127.0.0.1:1';
  const clock = () => performance.now();
  const upstream = new Upstream(new EtcdChannel(endpoint), clock, () => undefined);
  const held = new HeldWrites();
  let refuses = false;
  const pick = () => {
    refuses = !refuses;
    return refuses ? Promise.reject(new Failure('NO_LEADER', { endpoint })) : Promise.resolve(upstream);
  };
  let sent = 0;
  const written = attempts(
    { pick, held, leaderLost: () => false, clock, retries: new Retries(silentLog) },
    { action: 'Put', read: false, deadlineMs: 5000, signal: undefined },
    () => {
      if (++sent > 1) return Promise.resolve('sent');
      held.cancel();
      return Promise.reject(new Failure('NO_LEADER', { endpoint }));
    },
  );
  await expect(written).rejects.toMatchObject({ code: 'NOT_SENT' });
  upstream.dispose();
});

it('a waiting write says that it was not sent when all members go down', async () => {
  const pick = vi
    .fn<() => Promise<Upstream>>()
    .mockRejectedValueOnce(new Failure('NO_LEADER', { endpoint: 'http://e1' }))
    .mockRejectedValue(new Failure('NO_ENDPOINT', { endpoints: [], because: [] }));
  const send = vi.fn();
  const written = attempts(
    {
      pick,
      held: new HeldWrites(),
      leaderLost: () => false,
      clock: () => 0,
      retries: new Retries(silentLog),
    },
    { action: 'Put', read: false, deadlineMs: 5000, signal: undefined },
    send,
  );
  await expect(written).rejects.toMatchObject({ code: 'WRITE_DROPPED' });
  expect(send).not.toHaveBeenCalled();
});

it('a read that keeps failing at once backs off, and says why long before its deadline', async () => {
  const endpoint = 'http://127.0.0.1:1';
  // With a real clock, a stalled machine would restart the backoff.
  const clock = () => 0;
  const upstream = new Upstream(new EtcdChannel(endpoint), clock, () => undefined);
  const pick = () => Promise.resolve(upstream);
  const send = vi.fn(() => Promise.reject(new Failure('NO_LEADER', { endpoint })));
  const read = attempts(
    { pick, held: new HeldWrites(), leaderLost: () => false, clock, retries: new Retries(silentLog) },
    { action: 'Range', read: true, deadlineMs: 60_000, signal: undefined },
    send,
  );
  await expect(read).rejects.toMatchObject({ code: 'NO_LEADER' });
  expect(send).toHaveBeenCalledTimes(10);
  upstream.dispose();
});

it('a write that waited for a leader is not sent when its recheck fails', async () => {
  const endpoint = 'http://127.0.0.1:1';
  const clock = () => 0;
  const upstream = new Upstream(new EtcdChannel(endpoint), clock, () => undefined);
  const pick = vi
    .fn<() => Promise<Upstream>>()
    .mockRejectedValueOnce(new Failure('NO_LEADER', { endpoint }))
    .mockResolvedValue(upstream);
  const recheck = () => Promise.reject(new Failure('WENT_BACK', { revision: '9' }));
  const send = vi.fn();
  const written = attempts(
    { pick, held: new HeldWrites(), leaderLost: () => false, clock, retries: new Retries(silentLog) },
    { action: 'Txn', read: false, recheck, deadlineMs: 5000, signal: undefined },
    send,
  );
  await expect(written).rejects.toMatchObject({ code: 'WENT_BACK' });
  expect(send).not.toHaveBeenCalled();
  upstream.dispose();
});

it('a write whose endpoint is dropped does not say that somebody cancelled it', async () => {
  const clock = () => 0;
  const upstream = new Upstream(new EtcdChannel('http://127.0.0.1:1'), clock, () => undefined);
  const pick = () => Promise.resolve(upstream);
  const written = attempts(
    { pick, held: new HeldWrites(), leaderLost: () => false, clock, retries: new Retries(silentLog) },
    { action: 'Txn', read: false, deadlineMs: 5000, signal: undefined },
    () => Promise.reject(new Failure('CANCELLED', { action: 'Txn' })),
  );
  await expect(written).rejects.toMatchObject({
    code: 'OUTCOME_UNKNOWN',
    data: { because: [{ code: 'CONNECTION_CLOSED' }] },
  });
  upstream.dispose();
});

/** The deadline with which a call of 5 s is sent, when finding its endpoint took 40 s. */
async function deadlineAfterWaiting(call: Pick<Task, 'action' | 'read'>): Promise<number> {
  let now = 0;
  const clock = () => now;
  const upstream = new Upstream(new EtcdChannel('http://127.0.0.1:1'), clock, () => undefined);
  const pick = () => {
    now += 40_000;
    return Promise.resolve(upstream);
  };
  const given = await attempts(
    { pick, held: new HeldWrites(), leaderLost: () => false, clock, retries: new Retries(silentLog) },
    { ...call, deadlineMs: 5000, signal: undefined },
    (_upstream, _signal, leftMs) => Promise.resolve(leftMs),
  );
  upstream.dispose();
  return given;
}

it('a write that had to wait for its endpoint still gets its whole deadline', async () => {
  expect(await deadlineAfterWaiting({ action: 'Put', read: false })).toBe(5000);
});

it('a read that had to wait for its endpoint still gets time for an answer', async () => {
  expect(await deadlineAfterWaiting({ action: 'Range', read: true })).toBe(1000);
});

it('a write waits for a long election, although a follower still names the dead leader', async () => {
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout', 'performance'] });
  const clock = () => performance.now();
  const upstream = new Upstream(new EtcdChannel('http://127.0.0.1:1'), clock, () => undefined);
  onTestFinished(() => {
    upstream.dispose();
    vi.useRealTimers();
  });
  const electedAt = clock() + 40_000;
  const leaderLost = () => clock() < electedAt;
  const sentAt = attempts(
    {
      pick: () => Promise.resolve(upstream),
      held: new HeldWrites(),
      leaderLost,
      clock,
      retries: new Retries(silentLog),
    },
    { action: 'Put', read: false, deadlineMs: 5000, signal: undefined },
    () => Promise.resolve(clock()),
  );
  await vi.advanceTimersByTimeAsync(41_000);
  expect(await sentAt).toBeGreaterThanOrEqual(electedAt);
});
