import { fromBinary } from '@bufbuild/protobuf';
import { afterEach, expect, it, vi } from 'vitest';
import { silentLog } from '../../../src-main/base/log';
import { KV } from '../../../src-main/etcd/gen/kv_pb';
import { Maintenance } from '../../../src-main/etcd/gen/maintenance_pb';
import { Mirror } from '../../../src-main/etcd/watch/mirror';
import { WatchSession } from '../../../src-main/etcd/watch/watch';
import { Watch, WatchResponseSchema } from '../../../src-main/etcd/gen/watch_pb';
import { EtcdClient } from '../../../src-main/etcd/links/client';
import { Lineage } from '../../../src-main/etcd/links/lineage';
import { answering, encoded, type Lie, LyingServer } from '../../support/etcd/lying-server';
import { triesIn } from '../../support/tries';
import { until } from '../../support/until';

const ends: (() => unknown)[] = [];
afterEach(async () => {
  for (const end of ends.splice(0).reverse()) await end();
});

const nothing = () => undefined;
const listener = { events: nothing, gap: nothing, uncertain: nothing, wentBack: nothing };
const key = Uint8Array.of(1);

/** A part of revision 6 with a value of so many bytes; more follow. */
const partOf = (bytes: number) =>
  encoded(WatchResponseSchema, {
    header: { revision: 6n },
    fragment: true,
    events: [{ kv: { key, value: new Uint8Array(bytes), modRevision: 6n } }],
  });

/** So many watches of a server that sends each of them `parts` parts. */
async function watchesOf(count: number, part: Uint8Array, parts: number) {
  const server = await LyingServer.start([
    [
      Watch.method.watch,
      (reply) => {
        for (let sent = 0; sent < parts; sent++) reply.send(part);
      },
    ],
  ]);
  ends.push(() => server.stop());
  const client = new EtcdClient({ endpoints: [server.endpoint], log: silentLog });
  ends.push(() => client.dispose());
  const watches = Array.from(
    { length: count },
    () => new WatchSession(client, { key, startRevision: 6n }, listener, silentLog),
  );
  ends.push(() => watches.forEach((watch) => watch.dispose()));
  const failures: unknown[] = [];
  for (const { state } of watches)
    state.onChange(() => {
      if (state.value.kind === 'connecting' && state.value.failure) failures.push(state.value.failure);
    });
  // More than 512 MiB must arrive first. That takes about 9 s of processor time, which other tests share.
  await until('a watch has failed', () => failures.length > 0, { deadlineMs: 100_000 });
  expect(failures[0]).toEqual({
    code: 'ANSWER_TOO_LARGE',
    data: { endpoint: server.endpoint, action: 'Watch', limitMib: 512 },
  });
  return { server, watches };
}

it('a watch ends at a revision that is too large even in parts', async () => {
  const { server, watches } = await watchesOf(1, partOf(1), 5000);
  await until('it has ended', () => watches[0]?.state.value.kind === 'failed', { deadlineMs: 20_000 });
  expect(server.calls.get('Watch')).toBe(2);
});

it.each([
  ['small', 1, 5000],
  ['large', 20 * 2 ** 20, 30],
])('a revision in %s parts without an end is not kept in memory', async (_, bytes, parts) => {
  await watchesOf(1, partOf(bytes), parts);
});

it('all watches of a connection together keep no more of such revisions', async () => {
  await watchesOf(4, partOf(20 * 2 ** 20), 8);
});

it('a server gets no more room by sending its connections away', async () => {
  const server = await LyingServer.start([
    [
      Watch.method.watch,
      (reply) => {
        reply.announce(250 * 2 ** 20);
        reply.session.goaway(0, reply.session.state.lastProcStreamID);
      },
    ],
  ]);
  const client = new EtcdClient({ endpoints: [server.endpoint], log: silentLog });
  ends.push(
    () => server.stop(),
    () => client.dispose(),
  );
  const failures: unknown[] = [];
  for (let count = 1; count <= 3; count++) {
    const watch = new WatchSession(client, { key, startRevision: 6n }, listener, silentLog);
    ends.push(() => watch.dispose());
    const { state } = watch;
    state.onChange(() => {
      if (state.value.kind === 'connecting' && state.value.failure) failures.push(state.value.failure);
    });
    await until('it has left its connection', () => server.connections > count);
  }
  await until('a watch is refused', () => JSON.stringify(failures).includes('too-large'));
});

it('several endpoints get no more room than one, and small answers still arrive', async () => {
  const { range } = KV.method;
  const value = new Uint8Array(5 * 2 ** 20);
  const failures: unknown[] = [];
  const clients: EtcdClient[] = [];
  for (let count = 0; count < 3; count++) {
    const server = await LyingServer.start([
      [Watch.method.watch, (reply) => reply.announce(255 * 2 ** 20)],
      [range, answering(encoded(range.output, { header: { revision: 6n }, kvs: [{ key, value }] }))],
    ]);
    const client = new EtcdClient({ endpoints: [server.endpoint], log: silentLog });
    const watch = new WatchSession(client, { key, startRevision: 6n }, listener, silentLog);
    clients.push(client);
    ends.push(
      () => server.stop(),
      () => client.dispose(),
      () => watch.dispose(),
    );
    const { state } = watch;
    state.onChange(() => {
      if (state.value.kind === 'connecting' && state.value.failure) failures.push(state.value.failure);
    });
    await until('the watch has begun', () => server.calls.has('Watch'));
  }
  await until('a watch is refused', () => JSON.stringify(failures).includes('too-large'));
  const reads = await Promise.allSettled(clients.map((client) => client.call(range, { key })));
  expect(reads.map(({ status }) => status)).toEqual(['fulfilled', 'fulfilled', 'fulfilled']);
});

it('a mirror lists again instead of taking many megabytes of one revision at once', async () => {
  const [{ range }, { watch }] = [KV.method, Watch.method];
  const header = { revision: 6n };
  const events = Array.from({ length: 100 }, () => ({
    kv: { key, value: new Uint8Array(50_000), modRevision: 7n },
  }));
  const server = await LyingServer.start([
    [range, answering(encoded(range.output, { header }))],
    [
      watch,
      (reply) => {
        reply.send(encoded(watch.output, { header, created: true }));
        reply.send(encoded(watch.output, { header: { revision: 7n }, events }));
      },
    ],
  ]);
  const client = new EtcdClient({ endpoints: [server.endpoint], log: silentLog });
  const follower = { listed: vi.fn(), changed: vi.fn() };
  const mirror = new Mirror(client, { key, rangeEnd: Uint8Array.of(2) }, silentLog, follower);
  ends.push(
    () => server.stop(),
    () => client.dispose(),
    () => mirror.dispose(),
  );
  await until(
    'it has dealt with them',
    () => follower.listed.mock.calls.length > 1 || mirror.revision === 7n,
  );
  expect(follower.changed.mock.calls.length).toBe(0);
});

it.each([
  ['without events', () => []],
  ['that repeat one event', () => [2n]],
  ['with events from before its start', (sent: bigint) => [2n + sent]],
])('a flood of watch responses %s is read slowly', async (_, revisionsOf) => {
  const header = { revision: 20_000n, clusterId: 1n, memberId: 1n };
  const flood: Lie = (reply) => {
    reply.send(encoded(WatchResponseSchema, { header, created: true }));
    for (let sent = 0n; sent < 10_000n; sent++) {
      const events = revisionsOf(sent).map((modRevision) => ({ kv: { key, modRevision } }));
      reply.send(encoded(WatchResponseSchema, { header, events }));
    }
  };
  const server = await LyingServer.start([[Watch.method.watch, flood]]);
  const client = new EtcdClient({ endpoints: [server.endpoint], log: silentLog });
  const read = vi.spyOn(Lineage.prototype, 'accepts');
  const watch = new WatchSession(client, { key, startRevision: 20_001n }, listener, silentLog);
  ends.push(
    () => server.stop(),
    () => client.dispose(),
    () => read.mockRestore(),
    () => watch.dispose(),
  );
  expect(await triesIn(1000, () => read.mock.calls.length)).toBeLessThan(500);
});

it('a watch that meets a compaction at each start is behind until it has caught up', async () => {
  let [revision, isCompacting] = [10n, true];
  const lie: Lie = (reply) => {
    const header = { revision: (revision += 10n), clusterId: 1n, memberId: 1n };
    reply.send(encoded(WatchResponseSchema, { header, created: true }));
    client.lineage.reached(revision);
    const end = isCompacting ? { canceled: true, compactRevision: revision - 5n } : {};
    reply.send(encoded(WatchResponseSchema, { header, ...end }));
  };
  const server = await LyingServer.start([[Watch.method.watch, lie]]);
  const client: EtcdClient = new EtcdClient({ endpoints: [server.endpoint], log: silentLog });
  const watch = new WatchSession(client, { key, startRevision: 6n }, listener, silentLog);
  ends.push(
    () => server.stop(),
    () => client.dispose(),
    () => watch.dispose(),
  );
  await until('it has started three times', () => revision >= 40n);
  expect(watch.state.value.kind).toBe('open');
  expect(watch.state.value).not.toHaveProperty('behind', null);
  isCompacting = false;
  await expect.poll(() => watch.state.value).toMatchObject({ kind: 'open', behind: null });
});

it('a check of an older member’s start that gets no answer is repeated, and claims no compaction', async () => {
  const header = { revision: 9n, clusterId: 1n, memberId: 1n };
  const { status } = Maintenance.method;
  const server: LyingServer = await LyingServer.start([
    [status, answering(encoded(status.output, { header, leader: 1n, version: '3.4.23' }))],
    [
      Watch.method.watch,
      (reply) => {
        reply.send(encoded(WatchResponseSchema, { header, created: true }));
        reply.send(encoded(WatchResponseSchema, { header, events: [{ kv: { key, modRevision: 7n } }] }));
      },
    ],
    [
      KV.method.range,
      (reply, request) => {
        const isCheck = fromBinary(KV.method.range.input, request).revision > 0n;
        if (isCheck && server.calls.get('Watch') === 1) reply.end({ code: 14, message: 'unavailable' });
        else answering(encoded(KV.method.range.output, { header }))(reply, request);
      },
    ],
  ]);
  const client = new EtcdClient({ endpoints: [server.endpoint], log: silentLog });
  const uncertain = vi.fn();
  const watch = new WatchSession(client, { key, startRevision: 6n }, { ...listener, uncertain }, silentLog);
  ends.push(
    () => server.stop(),
    () => client.dispose(),
    () => watch.dispose(),
  );
  await until('it is open', () => watch.state.value.kind === 'open');
  expect(uncertain).not.toHaveBeenCalled();
});
