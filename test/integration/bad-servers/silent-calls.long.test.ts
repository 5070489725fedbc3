import { expect, it, onTestFinished, vi } from 'vitest';
import { silentLog } from '../../../src-main/base/log';
import { put, range } from '../../../src-main/etcd/calls/kv';
import { keepAliveOnce } from '../../../src-main/etcd/calls/lease';
import { Auth } from '../../../src-main/etcd/gen/auth_pb';
import { KV } from '../../../src-main/etcd/gen/kv_pb';
import { Lease } from '../../../src-main/etcd/gen/lease_pb';
import { Maintenance } from '../../../src-main/etcd/gen/maintenance_pb';
import { Watch } from '../../../src-main/etcd/gen/watch_pb';
import { EtcdClient } from '../../../src-main/etcd/client/client';
import { openCredentials } from '../../../src-main/etcd/client/credentials';
import { WatchSession } from '../../../src-main/etcd/watch/watch';
import { answering, encoded, type Lie, LyingServer } from '../../support/etcd/lying-server';
import { untilFreed } from '../../support/garbage';
import { triesIn } from '../../support/tries';
import { until } from '../../support/until';

const key = Uint8Array.of(1);
const header = { revision: 5n };

function clientOf(...servers: LyingServer[]): EtcdClient {
  for (const server of servers) onTestFinished(() => server.stop());
  const client = new EtcdClient({ endpoints: servers.map(({ endpoint }) => endpoint), log: silentLog });
  onTestFinished(() => client.dispose());
  return client;
}

function watchOf(client: EtcdClient): WatchSession {
  const listener = { events: vi.fn(), gap: vi.fn(), uncertain: vi.fn(), wentBack: vi.fn() };
  const watch = new WatchSession(client, { key, startRevision: 2n }, listener, silentLog);
  onTestFinished(() => watch.dispose());
  return watch;
}

it('a watch that is never taken is opened again', async () => {
  const server = await LyingServer.start([
    [Watch.method.watch, () => undefined],
    [KV.method.range, answering(encoded(KV.method.range.output, { header }))],
  ]);
  watchOf(clientOf(server));
  await until('it is opened again', () => server.calls.get('Watch') === 2);
});

it('a watch that is not taken says so as soon as it is behind', async () => {
  const client = clientOf(await LyingServer.start([[Watch.method.watch, () => undefined]]));
  client.lineage.reached(5n);
  const { state } = watchOf(client);
  await new Promise<void>((resolve) => void state.onChange(resolve));
  expect(state.value).toEqual({ kind: 'connecting', failure: null });
});

it('a watch does not resume while the check of its history gets no answer', async () => {
  const server = await LyingServer.start([[KV.method.range, () => undefined]]);
  const client = clientOf(server);
  client.lineage.reached(5n);
  client.lineage.saw(client.lineage.ask(), { kind: 'put', key, modRevision: 5n });
  watchOf(client);
  await until('it checks again', () => server.calls.get('Range') === 2);
  expect(server.calls.has('Watch')).toBe(false);
});

it('a watch resumes at its only endpoint once that member has caught up', async () => {
  let catchUp = (): void => undefined;
  const server = await LyingServer.start([
    [Watch.method.watch, (reply) => reply.end({ code: 14, message: 'etcdserver: no leader' })],
    [
      KV.method.range,
      (reply, request) => {
        catchUp = () => answering(encoded(KV.method.range.output, { header }))(reply, request);
      },
    ],
  ]);
  watchOf(clientOf(server));
  await until('it reads, or resumes', () => server.calls.has('Range') || server.calls.get('Watch') === 2);
  expect(server.calls.get('Watch')).toBe(1);
  catchUp();
  await until('it resumes', () => server.calls.get('Watch') === 2);
});

it('a member that answers probes but no read does not get the next calls', async () => {
  const { status } = Maintenance.method;
  const silent = (memberId: bigint) =>
    LyingServer.start([
      [KV.method.range, () => undefined],
      [
        status,
        answering(encoded(status.output, { header: { ...header, clusterId: 1n, memberId }, leader: 1n })),
      ],
    ]);
  const servers = await Promise.all([silent(1n), silent(2n)]);
  const client = clientOf(...servers);
  await expect(range(client, { key }, { deadlineMs: 1500 })).rejects.toMatchObject({
    code: 'DEADLINE_EXCEEDED',
  });
  const unasked = servers.find(({ calls }) => !calls.has('Range'));
  await expect.poll(async () => (await client.pick({ freshMs: Infinity })).endpoint).toBe(unasked?.endpoint);
  for (let race = 0; race < 20; race++)
    expect((await client.pick({ freshMs: -1 })).endpoint).toBe(unasked?.endpoint);
});

it.each([
  ['for a first answer', Maintenance.method.status],
  ['for its sign-in', Auth.method.authenticate],
])('a write can be taken back while it waits %s', async (_, method) => {
  const cancel = new AbortController();
  const server = await LyingServer.start([[method, () => cancel.abort()]]);
  const client = clientOf(server);
  const credentials = openCredentials({ user: { name: 'ann', password: 'secret' }, tls: null });
  client.reconnect({ endpoints: [server.endpoint], credentials });
  await expect(put(client, { key }, { unsent: cancel.signal })).rejects.toMatchObject({ code: 'CANCELLED' });
  expect(server.calls.has('Put')).toBe(false);
});

it('a refused write that was taken back is not sent again', async () => {
  const cancel = new AbortController();
  const refuse: Lie = (reply) => {
    cancel.abort();
    reply.end({ code: 8, message: 'etcdserver: too many requests' });
  };
  const server = await LyingServer.start([[KV.method.put, refuse]]);
  await expect(put(clientOf(server), { key }, { unsent: cancel.signal })).rejects.toMatchObject({
    code: 'CANCELLED',
  });
  expect(server.calls.get('Put')).toBe(1);
});

it('a server that drops each connection is not dialled again for each call', async () => {
  const server = await LyingServer.start([[KV.method.range, ({ session }) => session.destroy()]]);
  const client = clientOf(server);
  void (async () => {
    while (!client.disposed)
      await client.callAt(server.endpoint, KV.method.range, { key }).catch(() => undefined);
  })();
  // Ten at once, and then four a second.
  expect(await triesIn(1000, () => server.connections)).toBeLessThan(25);
});

it('a member that refuses every call still tells its round trip, so that a hang is noticed in time', async () => {
  const refuse: Lie = (reply) => reply.end({ code: 7, message: 'etcdserver: permission denied' });
  const { channel } = await clientOf(await LyingServer.start([[KV.method.range, refuse]])).pick({});
  const heard = vi.spyOn(channel.timeouts, 'heard');
  await expect(channel.unary(KV.method.range, { key })).rejects.toMatchObject({ code: 'PERMISSION_DENIED' });
  expect(heard).toHaveBeenCalledOnce();
});

it('the answers to other calls do not stretch the deadline of one that gets none', async () => {
  const kvs = [{ key, value: new Uint8Array(5000), createRevision: 1n, modRevision: 1n, version: 1n }];
  const client = clientOf(
    await LyingServer.start([
      [KV.method.put, () => undefined],
      [KV.method.range, answering(encoded(KV.method.range.output, { header, kvs, count: 1n }))],
    ]),
  );
  const reading = setInterval(() => void range(client, { key }).catch(() => undefined), 50);
  onTestFinished(() => clearInterval(reading));
  await expect(put(client, { key }, { deadlineMs: 1000, extendsDeadline: true })).rejects.toMatchObject({
    code: 'OUTCOME_UNKNOWN',
  });
});

it.each([4, 2])(
  '"deadline exceeded" that comes at once with code %i is an error that backs off',
  async (code) => {
    const refuse: Lie = (reply) => reply.end({ code, message: 'context deadline exceeded' });
    const server = await LyingServer.start([
      [KV.method.range, refuse],
      [KV.method.put, refuse],
      [Lease.method.leaseKeepAlive, refuse],
    ]);
    const client = clientOf(server);
    await expect(range(client, { key }, { deadlineMs: 1000 })).rejects.toMatchObject({ code: 'ETCD_ERROR' });
    await expect(keepAliveOnce(client, 1n, { deadlineMs: 1000 })).rejects.toMatchObject({
      code: 'ETCD_ERROR',
    });
    for (const call of ['Range', 'LeaseKeepAlive']) expect(server.calls.get(call)).toBeLessThan(12);
    await expect(put(client, { key })).rejects.toMatchObject({ code: 'OUTCOME_UNKNOWN' });
    expect(server.calls.get('Put')).toBe(1);
  },
);

it('a stream that was disposed of is freed while its channel lives on', async () => {
  const { channel } = await clientOf(await LyingServer.start([[Watch.method.watch, () => undefined]])).pick();
  const stream = new WeakRef(await channel.stream(Watch.method.watch, { message: vi.fn(), ended: vi.fn() }));
  await stream.deref()?.dispose();
  await untilFreed(stream);
});
