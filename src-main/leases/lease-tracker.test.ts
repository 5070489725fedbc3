import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { Failure } from '../base/failure';
import { expectedAt, heardExpiry } from './expiry';
import { FakeLeases } from './fake-source.fixture';
import { LeaseTracker } from './lease-tracker';

const clock = () => performance.now();
let source: FakeLeases;
let tracker: LeaseTracker;

beforeEach(() => {
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout', 'performance', 'Date'] });
  source = new FakeLeases(clock);
});
afterEach(() => {
  tracker.dispose();
  vi.useRealTimers();
});

const open = () => (tracker = new LeaseTracker({ source, clock }));
const pass = (ms: number) => vi.advanceTimersByTimeAsync(ms);
const left = (id: bigint) => {
  const expiry = tracker.leases.get(id)?.expiry;
  return expiry ? expectedAt(expiry) - clock() : null;
};
const ids = () => [...tracker.leases].map(([id]) => id);
const leftThere = (id: bigint) => (source.leases.get(id)?.end ?? NaN) - clock();
const askedFor = (id: bigint) => source.asked.filter((each) => each.id === id).length;

it('2,000 leases are asked for once each, a few at a time, and then left alone', async () => {
  for (let id = 1n; id <= 2000n; id++) source.add(id, 600);
  open();
  await pass(10_000);
  expect(tracker.leases.size).toBe(2000);
  expect(source.asked).toHaveLength(2000);
  expect(source.maxUnderWay).toBeLessThanOrEqual(5);
  expect(ids().every((id) => Math.abs((left(id) ?? 0) - leftThere(id)) <= 600)).toBe(true);
  await pass(60_000);
  expect(source.asked).toHaveLength(2000);
  expect(source.listed).toBeLessThanOrEqual(71);
});

it('on a slow link, the leases in view do not keep the others from being asked for', async () => {
  for (let id = 1n; id <= 200n; id++) source.add(id, 600);
  source.latencyMs = 500;
  const visible = [...source.leases.keys()].slice(-35);
  open().look({}, visible);
  await pass(5000);
  expect(visible.map(left)).not.toContain(null);
  await pass(25_000);
  expect(ids().map(left)).not.toContain(null);
  expect(askedFor(200n)).toBeGreaterThan(5);
});

it('a lease that is listed but never found is asked for less and less often', async () => {
  vi.spyOn(source, 'list').mockResolvedValue({ ids: [1n], total: 1, term: 1n, isByEnd: false });
  open();
  await pass(60_000);
  expect(askedFor(1n)).toBeLessThanOrEqual(8);
  source.add(1n, 600);
  await pass(32_000);
  expect(left(1n)).not.toBeNull();
});

it(
  'lease calls slow down when a server reports a new leader in every listing',
  { tags: ['long'] },
  async () => {
    for (let id = 1n; id <= 5000n; id++) source.add(id, 600);
    source.latencyMs = 0;
    open();
    const elect = async (times: number) => {
      for (let round = 0; round < times; round++) {
        source.term++;
        await pass(1000);
      }
    };
    await elect(40);
    const before = source.asked.length;
    await elect(4);
    expect(source.asked.length - before).toBeGreaterThan(1000);
    expect(source.asked.length - before).toBeLessThanOrEqual(2010);
  },
);

it.each([
  [50_000, 1],
  [1, 1e7],
])(
  'leases with %i keys of %i bytes share one allowance, and their times do not wait for it',
  async (count, bytes) => {
    const keys = Array<Uint8Array>(count).fill(new Uint8Array(bytes));
    for (let id = 1n; id <= 30n; id++)
      source.leases.set(id, { grantedTtl: 600, end: clock() + 600_000, keys });
    open().look({}, [...source.leases.keys()]);
    await pass(5000);
    expect(source.asked.filter((each) => each.keys).length).toBeLessThan(20);
    expect(ids().map(left)).not.toContain(null);
    await pass(90_000);
    expect(ids().map((id) => tracker.leases.get(id)?.keys)).toEqual(Array(30).fill(count));
  },
);

it('in another history, nothing that was known of a lease with the same ID is kept', async () => {
  source.add(1n, 600);
  open();
  await pass(100);
  source.term++;
  await pass(2000);
  expect(tracker.status.newLeaderAt).not.toBeNull();
  const next = { clusterId: 1n, epoch: 1 };
  source.present = () => next;
  source.add(1n, 9000);
  expect(tracker.listedFrom).toEqual({ clusterId: 1n });
  await pass(2000);
  expect([tracker.leases.get(1n)?.grantedTtl, tracker.status.newLeaderAt, tracker.listedFrom]).toEqual([
    9000,
    null,
    next,
  ]);
});

it('what is in view is asked for every second, and before everything else', async () => {
  for (let id = 1n; id <= 2000n; id++) source.add(id, 600);
  source.latencyMs = 40;
  open();
  await pass(100);
  tracker.look({}, [1999n, 2000n]);
  await pass(150);
  expect([left(1999n), left(2000n)]).not.toContain(null);
  const before = askedFor(2000n);
  await pass(10_000);
  expect(askedFor(2000n) - before).toBeGreaterThanOrEqual(8);
  expect(askedFor(2000n) - before).toBeLessThanOrEqual(12);
});

it('a renewal by somebody else shows within a second and a round trip, in view', async () => {
  source.add(1n, 10);
  open();
  tracker.look({}, [1n]);
  for (let round = 0; round < 12; round++) {
    await pass(3300 + 137 * (round % 5));
    void source.keepAlive(1n);
    await pass(1100);
    expect(Math.abs((left(1n) ?? 0) - leftThere(1n))).toBeLessThanOrEqual(510);
  }
});

it('a lease leaves when etcd has ended it, whether in view or not, and however many end at once', async () => {
  for (let id = 1n; id <= 300n; id++) source.add(id, 5);
  open();
  tracker.look({}, [1n]);
  await pass(5700);
  expect(tracker.leases.size).toBe(300);
  source.leases.clear();
  await pass(1000);
  expect(tracker.leases.size).toBe(0);
});

it('a lease that should have ended and is kept alive by somebody else stays, with its new time', async () => {
  source.add(1n, 6);
  open();
  for (let round = 0; round < 10; round++) {
    await pass(2000);
    void source.keepAlive(1n);
  }
  await pass(5);
  expect(askedFor(1n)).toBeLessThanOrEqual(8);
  expect(left(1n)).toBeGreaterThan(0);
});

it('a member that lags lists a granted lease not yet and an ended one still: neither flickers', async () => {
  open();
  await pass(900);
  const asked = { askedAt: clock(), answeredAt: clock() };
  tracker.hear(7n, asked, { earliest: clock() + 9000, latest: clock() + 9000 }, 9);
  source.add(8n, 100);
  await pass(120);
  expect(ids().sort()).toEqual([7n, 8n]);
  await pass(880);
  tracker.hearEnd(8n);
  await pass(200);
  expect(tracker.leases.has(8n)).toBe(false);
  await pass(2000);
  expect(ids()).toEqual([8n]);
});

it('a new leader gives leases more time: all are asked for anew', async () => {
  source.add(1n, 600);
  open();
  await pass(1500);
  expect(askedFor(1n)).toBe(1);
  source.term = 2n;
  const lease = source.leases.get(1n);
  if (lease) lease.end += 5000;
  await pass(1100);
  expect(Math.abs((left(1n) ?? 0) - leftThere(1n))).toBeLessThanOrEqual(510);
});

it('without the right to read its keys the time is told all the same', async () => {
  source.add(1n, 60, ['a']);
  source.readable = false;
  open();
  tracker.look({}, [1n]);
  await pass(500);
  expect(tracker.leases.get(1n)?.keys).toBe('denied');
  expect(left(1n)).not.toBeNull();
  await pass(10_000);
  expect(source.asked.filter(({ keys }) => keys)).toHaveLength(1);
});

it('counts hidden keys again after a new sign-in', async () => {
  source.add(1n, 60, ['a']);
  source.readable = false;
  open();
  tracker.look({}, [1n]);
  await pass(500);
  source.readable = true;
  source.reconnects.emit();
  await pass(1100);
  expect(tracker.leases.get(1n)?.keys).toBe(1);
});

it('while nobody answers what is known stays, few calls are made, and it is said since when', async () => {
  for (let id = 1n; id <= 50n; id++) source.add(id, 600);
  open();
  tracker.look({}, [1n, 2n]);
  await pass(2000);
  expect(tracker.phase.value).toEqual({ kind: 'live' });
  source.failure = new Failure('NO_LEADER', { endpoint: 'x' });
  await pass(5000);
  expect(tracker.phase.value).toMatchObject({ kind: 'failing', failure: { code: 'NO_LEADER' } });
  expect(tracker.leases.size).toBe(50);
  source.failure = null;
  await pass(2100);
  expect(tracker.phase.value).toEqual({ kind: 'live' });
});

it('listings that take long and end in an error use a tenth of the time', async () => {
  source.latencyMs = 2000;
  source.failure = new Failure('ETCD_ERROR', { endpoint: 'x', code: 'INTERNAL', message: 'no' });
  open();
  await pass(60_000);
  expect(source.listed).toBeLessThanOrEqual(7);
});

it('while etcd lists leases but cannot tell their time, it is asked a few times a second at most', async () => {
  for (let id = 1n; id <= 200n; id++) source.add(id, 600);
  open();
  tracker.look(
    {},
    Array.from({ length: 60 }, (_, at) => BigInt(at + 1)),
  );
  await pass(3000);
  source.isUntold = () => true;
  await pass(2000);
  const before = source.asked.length;
  await pass(10_000);
  expect(source.asked.length - before).toBeLessThanOrEqual(100);
  source.isUntold = () => false;
  await pass(2000);
  const after = source.asked.length;
  await pass(10_000);
  expect(source.asked.length - after).toBeGreaterThanOrEqual(500);
});

it('a lease that cannot be asked for keeps no other from being asked for', async () => {
  source.add(1n, 600);
  source.add(2n, 600);
  open();
  tracker.look({}, [1n, 2n]);
  await pass(2000);
  source.isUntold = (id) => id === 1n;
  await pass(20_000);
  expect(askedFor(1n)).toBeLessThanOrEqual(24);
  expect(askedFor(2n)).toBeGreaterThanOrEqual(19);
});

it('nobody is asked any more once it is disposed of', async () => {
  source.add(1n, 5);
  open();
  tracker.look({}, [1n]);
  await pass(2000);
  tracker.dispose();
  const before = [source.asked.length, source.listed];
  await pass(60_000);
  expect([source.asked.length, source.listed]).toEqual(before);
  expect(vi.getTimerCount()).toBe(0);
});

it('of a sorted listing only those in view are asked for, and all once the leader is out of reach', async () => {
  for (let id = 1n; id <= 100n; id++) source.add(id, 600);
  source.isByEnd = true;
  open().look({}, [7n]);
  await pass(3000);
  expect(source.asked).toHaveLength(askedFor(7n));
  source.isByEnd = false;
  await pass(2000);
  expect(tracker.byEnd).toBeNull();
  expect(ids().map(left)).not.toContain(null);
});

it('reading the TTLs stops when nobody needs them, and later goes on where it was', async () => {
  for (let id = 1n; id <= 1000n; id++) source.add(id, 600);
  source.isByEnd = true;
  const reading = open().readTtls();
  await pass(100);
  expect(tracker.status.unread).toBeGreaterThan(500);
  await reading.dispose();
  await pass(2000);
  expect(source.asked.length).toBeLessThan(500);
  tracker.readTtls();
  await pass(2000);
  expect([source.asked.length, tracker.status.unread]).toEqual([1000, 0]);
});

it('a lease that runs out in view is remembered with its keys, and a revoked one is not', async () => {
  source.add(1n, 3, ['b', 'a']);
  source.add(2n, 600, ['c']);
  open().look({}, [1n, 2n]);
  await pass(3200);
  source.leases.clear();
  await pass(2000);
  expect(tracker.status.ranOut).toMatchObject([{ id: '1', keys: 2, firstKey: { key: Uint8Array.of(97) } }]);
  source.present = () => ({ clusterId: 2n });
  await pass(2000);
  expect(tracker.status.ranOut).toEqual([]);
});

it('a lease that ran out is forgotten when its ID is granted again', async () => {
  source.add(1n, 3, ['a']);
  open().look({}, [1n]);
  await pass(3200);
  source.leases.clear();
  await pass(10_000);
  expect(tracker.status.ranOut).toHaveLength(1);
  source.add(1n, 600);
  await pass(2000);
  expect(tracker.status.ranOut).toEqual([]);
});

it('a short lease that is kept alive and then revoked is not said to have run out', async () => {
  source.add(1n, 2, ['a']);
  open().look({}, [1n]);
  for (let renewals = 0; renewals < 6; renewals++) {
    await pass(600);
    source.add(1n, 2, ['a']);
  }
  source.leases.clear();
  await pass(3000);
  expect(tracker.status).toMatchObject({ count: 0, ranOut: [] });
});

it('a lease that is gone after an outage is not said to have run out', async () => {
  source.add(1n, 10, ['a']);
  open().look({}, [1n]);
  await pass(2000);
  source.failure = new Failure('NO_LEADER', { endpoint: 'x' });
  await pass(20_000);
  source.leases.clear();
  source.failure = null;
  await pass(5000);
  expect(tracker.status).toMatchObject({ count: 0, ranOut: [] });
});

it('a lease that the leader stops listing just after its last answer is remembered too', async () => {
  source.isByEnd = true;
  source.add(1n, 1, ['a']);
  source.add(2n, 600);
  const viewer = {};
  open().onChange(() => tracker.look(viewer, tracker.byEnd?.map(({ id }) => id) ?? []));
  await pass(1995);
  const asked = { askedAt: clock(), answeredAt: clock() };
  tracker.hear(1n, asked, heardExpiry(0, asked), 1);
  source.leases.delete(1n);
  await pass(3000);
  expect(tracker.status.ranOut).toMatchObject([{ id: '1', keys: 1 }]);
});

it('a listing that waited for an election does not delay the next one', async () => {
  open();
  await pass(500);
  source.latencyMs = 6000;
  await pass(1000);
  source.latencyMs = 2;
  await pass(4000);
  expect(source.listed).toBe(3);
});

it('the term of another cluster tells of no election, and hides none', async () => {
  source.add(1n, 600);
  open();
  const see = async (cluster: bigint, term: bigint) => {
    source.present = () => ({ clusterId: cluster });
    source.term = term;
    await pass(2000);
    return tracker.status.newLeaderAt;
  };
  expect([await see(1n, 2n), await see(2n, 9n), await see(1n, 2n)]).toEqual([null, null, null]);
  expect(await see(1n, 3n)).not.toBeNull();
});

it.each([
  ['it answers again', () => (source.isUntold = () => false)],
  ['the lease is gone', () => source.leases.clear()],
])('a server that lists a lease but does not tell its time is failing, until %s', async (_, mend) => {
  source.add(1n, 600);
  source.isUntold = () => true;
  open().look({}, [1n]);
  await pass(2000);
  expect(tracker.phase.value.kind).toBe('live');
  await pass(3000);
  expect(tracker.phase.value).toMatchObject({ kind: 'failing', failure: { code: 'NO_LEADER' } });
  mend();
  await pass(3000);
  expect(tracker.phase.value.kind).toBe('live');
});
