import type { KeepAliveState } from '@shared/contract/leases';
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { Failure } from '../base/failure';
import { pause } from '../base/live';
import { silentLog } from '../base/log';
import { FakeLeases } from './fake-source.fixture';
import { KeepAlive } from './keep-alive';

const clock = () => performance.now();
const pass = (ms: number) => vi.advanceTimersByTimeAsync(ms);
let source: FakeLeases;
let keepAlive: KeepAlive;
let renewals: number;
let told: KeepAliveState['kind'][];
let logged: unknown[];

beforeEach(() => {
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout', 'performance', 'Date'] });
  source = new FakeLeases(clock);
  source.add(1n, 6);
  renewals = 0;
  told = [];
  logged = [];
  keepAlive = new KeepAlive({
    source,
    id: 1n,
    ttl: 6,
    askedAt: clock(),
    clock,
    renewed: () => renewals++,
    changed: () => told.push(keepAlive.state.kind),
    log: { ...silentLog, info: (_message, fields) => void logged.push(fields) },
  });
});
afterEach(() => {
  keepAlive.dispose();
  vi.useRealTimers();
});

it('a lease is renewed every third of its time', async () => {
  await pass(20_100);
  expect(renewals).toBe(10);
  expect(keepAlive.state.kind).toBe('kept');
  expect((source.leases.get(1n)?.end ?? 0) - clock()).toBeGreaterThan(3900);
});

it('a lease that is reported as gone is renewed at once, but repeated reports back off', async () => {
  await pass(100);
  keepAlive.hurry();
  await pass(300);
  expect(renewals).toBe(1);
  for (let told = 0; told < 200; told++) {
    await pass(100);
    keepAlive.hurry();
  }
  // Ten are due in this time anyway.
  expect(renewals).toBeLessThanOrEqual(15);
});

it('while nobody answers it is tried again, and taken up again in time', async () => {
  await pass(2100);
  source.failure = new Failure('NO_LEADER', { endpoint: 'x' });
  await pass(2500);
  expect(keepAlive.state).toMatchObject({ kind: 'trying', failure: { code: 'NO_LEADER' } });
  source.failure = null;
  await pass(300);
  expect(keepAlive.state.kind).toBe('kept');
});

it('a renewal that hangs is followed by another one before the lease ends', async () => {
  const hanging = vi.spyOn(source, 'keepAlive').mockReturnValueOnce(new Promise(() => undefined));
  await pass(4100);
  expect(renewals).toBe(1);
  expect(hanging.mock.calls[0]?.[1]?.aborted).toBe(true);
});

it('a renewal that takes longer than a third of the lease still counts', async () => {
  vi.spyOn(source, 'keepAlive').mockImplementation((_id, signal) => pause(2500, signal).then(() => 6));
  await pass(4600);
  expect(renewals).toBe(1);
});

it('a slow round trip does not add to the time between renewals', async () => {
  vi.spyOn(source, 'keepAlive').mockImplementation((_id, signal) => pause(4500, signal).then(() => 6));
  await pass(6600);
  told = [];
  await pass(14_100);
  expect(told).toEqual(['kept', 'kept', 'kept']);
});

it('a lease that etcd refuses to renew is taken up again when that is mended in time', async () => {
  source.failure = new Failure('AUTH_REQUIRED', { endpoint: 'x' });
  await pass(3000);
  expect(keepAlive.state).toMatchObject({ kind: 'trying', failure: { code: 'AUTH_REQUIRED' } });
  source.failure = null;
  await pass(2000);
  expect(keepAlive.state.kind).toBe('kept');
  source.failure = new Failure('PERMISSION_DENIED', { user: 'ada', action: 'LeaseKeepAlive', key: null });
  await pass(12_000);
  expect(keepAlive.state).toMatchObject({ kind: 'ended', failure: { code: 'PERMISSION_DENIED' } });
  expect(vi.getTimerCount()).toBe(0);
});

it('a lease that runs out while etcd refuses to renew it ends with that refusal', async () => {
  source.failure = new Failure('PERMISSION_DENIED', { user: 'ada', action: 'LeaseKeepAlive', key: null });
  await pass(6000);
  expect(keepAlive.state.kind).toBe('trying');
  source.failure = null;
  source.leases.clear();
  await pass(1000);
  expect(keepAlive.state).toMatchObject({ kind: 'ended', failure: { code: 'PERMISSION_DENIED' } });
});

it('when the lease is gone it is over, says so, and asks no more', async () => {
  source.leases.clear();
  await pass(10_000);
  expect(keepAlive.state).toMatchObject({ kind: 'ended', failure: { code: 'LEASE_NOT_FOUND' } });
  expect(told).toEqual(['ended']);
  expect(logged).toMatchObject([{ lease: '1', code: 'LEASE_NOT_FOUND' }]);
  expect(vi.getTimerCount()).toBe(0);
});

it('nothing is renewed any more once it was stopped', async () => {
  await pass(2100);
  keepAlive.dispose();
  await pass(30_000);
  expect(renewals).toBe(1);
  expect(vi.getTimerCount()).toBe(0);
});

it('a renewal that gets through only after the lease ran out says that it was too late', async () => {
  source.failure = new Failure('NO_LEADER', { endpoint: 'x' });
  await pass(9000);
  source.leases.clear();
  source.failure = null;
  await pass(300);
  expect(keepAlive.state).toMatchObject({
    failure: { code: 'LEASE_RENEWED_TOO_LATE', data: { ttl: 6, seconds: 9 } },
  });
});

it('an answer with only the time that is left is not a renewal', async () => {
  source.keepAlive = async (id) => (await source.timeToLive(id, { keys: false })).ttl;
  await pass(4500);
  expect(renewals).toBe(0);
  expect(keepAlive.state).toMatchObject({ kind: 'trying', failure: { code: 'LEASE_NOT_RENEWED' } });
});

it('a lease does not count as kept once its time has passed without an answer', async () => {
  source.latencyMs = 60_000;
  await pass(5900);
  expect(keepAlive.state.kind).toBe('kept');
  await pass(200);
  expect(keepAlive.state).toMatchObject({ kind: 'trying', failure: { code: 'LEASE_RENEWAL_UNANSWERED' } });
});

it('a lease that has a shorter TTL under a new leader is renewed more often', async () => {
  source.add(1n, 3);
  await pass(5100);
  expect([renewals, keepAlive.state.kind]).toEqual([4, 'kept']);
});

it('another history ends the renewals at once', async () => {
  vi.spyOn(source, 'keepAlive').mockRejectedValue(
    new Failure('OTHER_CLUSTER', { endpoint: 'e', action: 'LeaseKeepAlive' }),
  );
  source.otherHistories.emit();
  await pass(1);
  expect(keepAlive.state.kind).toBe('ended');
});

it('a new sign-in renews at once', async () => {
  source.failure = new Failure('AUTH_REQUIRED', { endpoint: 'x' });
  await pass(2100);
  source.failure = null;
  source.reconnects.emit();
  await pass(10);
  expect(renewals).toBe(1);
});

it('a refused renewal is tried again shortly before the lease ends', async () => {
  source.failure = new Failure('AUTH_REQUIRED', { endpoint: 'x' });
  await pass(5200);
  source.failure = null;
  await pass(600);
  expect(renewals).toBe(1);
});
