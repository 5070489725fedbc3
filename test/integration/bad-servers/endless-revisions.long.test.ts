import { fromBinary } from '@bufbuild/protobuf';
import { afterEach, expect, it, vi } from 'vitest';
import { silentLog } from '../../../src-main/base/log';
import { KV } from '../../../src-main/etcd/gen/kv_pb';
import { Maintenance } from '../../../src-main/etcd/gen/maintenance_pb';
import { Mirror } from '../../../src-main/etcd/watch/mirror';
import { WatchSession } from '../../../src-main/etcd/watch/watch';
import { Watch, WatchResponseSchema } from '../../../src-main/etcd/gen/watch_pb';
import { EtcdClient } from '../../../src-main/etcd/client/client';
import { answering, encoded, type Lie, LyingServer } from '../../support/etcd/lying-server';
import { until } from '../../support/until';

const ends: (() => unknown)[] = [];
afterEach(async () => {
  for (const end of ends.splice(0).reverse()) await end();
});

const nothing = () => undefined;
const listener = { events: nothing, gap: nothing, uncertain: nothing, wentBack: nothing };
const key = Uint8Array.of(1);

it('a watch ends at a revision that is too large even in parts', async () => {
  const events = [{ kv: { key, modRevision: 6n } }];
  const part = encoded(WatchResponseSchema, { header: { revision: 6n }, fragment: true, events });
  // Each part counts as 128 KiB at least.
  const endless: Lie = (reply) => {
    for (let sent = 0; sent < 5000; sent++) reply.send(part);
  };
  const server = await LyingServer.start([[Watch.method.watch, endless]]);
  const client = new EtcdClient({ endpoints: [server.endpoint], log: silentLog });
  const watch = new WatchSession(client, { key, startRevision: 6n }, listener, silentLog);
  ends.push(
    () => server.stop(),
    () => client.dispose(),
    () => watch.dispose(),
  );
  await until('it has ended', () => watch.state.value.kind === 'failed');
  expect(watch.state.value).toMatchObject({ failure: { code: 'ANSWER_TOO_LARGE', data: { limitMib: 512 } } });
  expect(server.calls.get('Watch')).toBe(2);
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
