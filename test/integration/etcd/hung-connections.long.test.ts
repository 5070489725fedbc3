import type { ServerHttp2Session } from 'node:http2';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { silentLog } from '../../../src-main/base/log';
import { getKey, put } from '../../../src-main/etcd/calls/kv';
import { status } from '../../../src-main/etcd/calls/maintenance';
import { KV } from '../../../src-main/etcd/gen/kv_pb';
import { Maintenance } from '../../../src-main/etcd/gen/maintenance_pb';
import { EtcdChannel } from '../../../src-main/etcd/client/channel';
import { EtcdClient } from '../../../src-main/etcd/client/client';
import { WatchSession } from '../../../src-main/etcd/watch/watch';
import { etcdFolders, startCluster } from '../../support/etcd/etcd';
import { answering, encoded, honestStatus, LyingServer } from '../../support/etcd/lying-server';
import { startProxy } from '../../support/etcd/proxies';
import { until } from '../../support/until';

const key = Uint8Array.of(47);
/** gRPC's pings, and the limit of a dial, give a connection up after 15 s. */
const soonerThanPings = { deadlineMs: 10_000 };

describe.each(etcdFolders())('behind the gateway of etcd $version', ({ folder }) => {
  async function gateway() {
    const cluster = await startCluster({ folder, size: 3 });
    onTestFinished(() => cluster.dispose());
    const endpoint = `http://${await startProxy(folder, 'gateway', cluster.endpoints)}`;
    const client = new EtcdClient({ endpoints: [endpoint], log: silentLog });
    onTestFinished(() => client.dispose());
    return { cluster, client };
  }

  it('reads, writes and a watch leave a member that hangs', async () => {
    const { cluster, client } = await gateway();
    await until('the gateway listens', () => put(client, { key, value: Uint8Array.of(1) }));
    const seen: number[] = [];
    const watch = new WatchSession(
      client,
      { key },
      {
        events: (events) => void seen.push(...events.flatMap(({ kv }) => [...(kv?.value ?? [])])),
        gap: () => undefined,
        uncertain: () => undefined,
        wentBack: () => void seen.push(-1),
      },
      silentLog,
    );
    onTestFinished(() => watch.dispose());
    await until('the watch is open', () => watch.state.value.kind === 'open');

    // The first connection leads to the first member.
    cluster.nodes[0]?.pause();
    await until('another member answers', () => getKey(client, key), soonerThanPings);
    await put(client, { key, value: Uint8Array.of(2) });
    await until('the watch shows the write', () => seen.length > 0);
    expect(seen).toEqual([2]);
  });

  it('a first dial that leads to a member that hangs is not waited for', async () => {
    const { cluster, client } = await gateway();
    cluster.nodes[0]?.pause();
    await until('another member answers', () => getKey(client, key).then(() => true), soonerThanPings);
    expect(client.health.value).toMatchObject([{ state: 'answers' }]);
  });
});

it('a member that is only busy keeps its connection, and its calls', async () => {
  const server = await LyingServer.start([[Maintenance.method.status, () => undefined]]);
  onTestFinished(() => server.stop());
  const channel = new EtcdChannel(server.endpoint);
  onTestFinished(() => channel.dispose());
  const calls = [500, 3000].map((deadlineMs) => status(channel, { deadlineMs }));
  for (const call of calls) await expect(call).rejects.toMatchObject({ code: 'DEADLINE_EXCEEDED' });
  expect(server.connections).toBe(1);
});

it('a call goes on when the only endpoint misses one probe', async () => {
  let probes = 0;
  const server = await LyingServer.start([
    [Maintenance.method.status, (reply, request) => ++probes > 1 && honestStatus(reply, request)],
    [KV.method.put, answering(encoded(KV.method.put.output, { header: { clusterId: 1n, revision: 6n } }))],
  ]);
  onTestFinished(() => server.stop());
  const client = new EtcdClient({ endpoints: [server.endpoint], log: silentLog });
  onTestFinished(() => client.dispose());
  await put(client, { key, value: key });
  expect(server.calls.get('Put')).toBe(1);
});

it('watches leave a stream for reads and writes, and one that waits opens when another ends', async () => {
  const cluster = await startCluster({ size: 1, flags: ['--max-concurrent-streams=2'] });
  onTestFinished(() => cluster.dispose());
  const client = new EtcdClient({ endpoints: cluster.endpoints, log: silentLog });
  onTestFinished(() => client.dispose());
  function watched(): WatchSession {
    const listener = { events: vi.fn(), gap: vi.fn(), uncertain: vi.fn(), wentBack: vi.fn() };
    const watch = new WatchSession(client, { key }, listener, silentLog);
    onTestFinished(() => watch.dispose());
    return watch;
  }
  const first = watched();
  await expect.poll(() => first.state.value.kind).toBe('open');
  const second = watched();
  await expect
    .poll(() => second.state.value)
    .toMatchObject({ kind: 'failed', failure: { code: 'NO_STREAM_LEFT' } });
  await put(client, { key, value: key });
  first.dispose();
  await expect.poll(() => second.state.value.kind).toBe('open');
});

it.each([{ initialWindowSize: 0 }, { maxConcurrentStreams: 0 }])(
  'a connection that is left with %j is replaced',
  async (settings) => {
    const sessions: ServerHttp2Session[] = [];
    const server = await LyingServer.start([], (session) => sessions.push(session));
    onTestFinished(() => server.stop());
    const channel = new EtcdChannel(server.endpoint, { deadlineMs: 500 });
    onTestFinished(() => channel.dispose());
    await status(channel, soonerThanPings);
    await new Promise((resolve) => sessions[0]?.settings(settings, resolve));
    await until('it answers again', () => status(channel), soonerThanPings);
    expect(server.connections).toBeGreaterThan(1);
  },
);
