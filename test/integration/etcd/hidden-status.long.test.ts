import { membersState } from '@shared/contract/members';
import * as v from 'valibot';
import { afterEach, describe, expect, it } from 'vitest';
import { DisposableStore } from '../../../src-main/base/lifecycle';
import { silentLog as log } from '../../../src-main/base/log';
import { ObservedMembers } from '../../../src-main/connections/observed-members';
import { put } from '../../../src-main/etcd/calls/kv';
import { status } from '../../../src-main/etcd/calls/maintenance';
import { AlarmRequest_AlarmAction, AlarmType, Maintenance } from '../../../src-main/etcd/gen/maintenance_pb';
import { Watch } from '../../../src-main/etcd/gen/watch_pb';
import { EtcdChannel } from '../../../src-main/etcd/client/channel';
import { EtcdClient } from '../../../src-main/etcd/client/client';
import { openCredentials } from '../../../src-main/etcd/client/credentials';
import { etcdFolders, startCluster, twin } from '../../support/etcd/etcd';
import { LyingServer } from '../../support/etcd/lying-server';
import { enableAuth } from '../../support/etcd/secured';
import { TcpProxy } from '../../support/tcp-proxy';
import { until } from '../../support/until';

let store = new DisposableStore();
afterEach(async () => {
  await store.dispose();
  store = new DisposableStore();
});

const key = Buffer.from('/alice/k');
const signedIn = (name: string, password: string) => openCredentials({ user: { name, password }, tls: null });
const rootAt = (endpoint: string) => store.add(new EtcdChannel(endpoint, signedIn('root', 'secret')));

function connect(endpoints: readonly string[]) {
  const credentials = signedIn('alice', 'wonder land');
  const members = store.add(new ObservedMembers({ endpoints, credentials, intervalMs: () => 100, log }));
  const client = store.add(
    new EtcdClient({ endpoints, credentials, leaderLost: () => members.leaderLost, log }),
  );
  const observe = () => {
    store.add(members.state.onChange(() => undefined));
    return members.state;
  };
  return { client, observe };
}

/** etcd 3.5 hides its status from her, and later versions hide it from probes, which have no user. */
describe.each(etcdFolders())('a user who is not root, on etcd $version,', ({ folder }) => {
  async function secured(size = 1, flags: readonly string[] = []) {
    const cluster = store.add(await startCluster({ folder, size, flags }));
    await enableAuth(cluster);
    return cluster;
  }

  it('cannot write to two clusters, until both endpoints lead to one', async () => {
    const [one, other] = await Promise.all([secured(), secured()]);
    const proxy = store.add(await TcpProxy.open(other.node('n1').clientPort));
    const { client, observe } = connect([...one.endpoints, proxy.url]);
    await expect(put(client, { key })).rejects.toMatchObject({ code: 'DIFFERENT_CLUSTERS' });
    const state = observe();
    await expect.poll(() => state.value.clusters).toHaveLength(2);
    proxy.redirect(one.node('n1').clientPort);
    proxy.cut();
    proxy.heal();
    await expect.poll(() => state.value.clusters).toBeNull();
    await put(client, { key });
  });

  it('cannot write to two clusters with the same IDs', async () => {
    const [one, other] = await Promise.all([secured(1, twin), secured(1, twin)]);
    await one.etcdctl(['--user=root:secret', 'put', 'ahead', '']);
    const { client } = connect([...one.endpoints, ...other.endpoints]);
    await expect(put(client, { key })).rejects.toMatchObject({ code: 'DIFFERENT_CLUSTERS' });
  });

  it('is told that there is no leader when she connects during an outage', async () => {
    const cluster = await secured(2);
    await cluster.node('n2').kill();
    const state = connect(cluster.endpoints).observe();
    await until('n1 says so', () => state.value.rows[0]?.hidden?.hasLeader === false);
    expect(v.parse(membersState, state.value).rows[0]?.failure?.code).toBe('NO_LEADER');
    cluster.node('n2').start();
    await until(
      'she sees a leader',
      () => state.value.leader !== null || state.value.rows[0]?.hidden?.hasLeader === true,
    );
  });

  it('has a write held while the followers still name a dead leader', async () => {
    const cluster = await secured(3);
    const { client, observe } = connect(cluster.endpoints);
    const state = observe();
    await until(
      'all have answered',
      () => state.value.rows.filter((row) => row.status ?? row.hidStatus).length === 3,
    );
    await put(client, { key });
    const statuses = await Promise.all(cluster.endpoints.map((each) => status(rootAt(each))));
    const at = statuses.findIndex(({ header, leader }) => header?.memberId === leader);
    await cluster.node(`n${at + 1}`).kill();
    await until('it is missed', () => state.value.rows[at]?.failure?.code === 'ENDPOINT_UNREACHABLE');
    await expect(put(client, { key })).resolves.toBeDefined();
  });

  it('sees the name of a member, and that it has lost its leader', async () => {
    const cluster = await secured(2);
    const state = connect([cluster.node('n1').clientUrl]).observe();
    const told = () =>
      state.value.rows.flatMap((row) => [
        row.name,
        row.status ? row.status.leader !== null : row.hidden?.hasLeader,
      ]);
    await expect.poll(told).toEqual(['n1', true]);
    await cluster.node('n2').kill();
    await expect.poll(told).toEqual(['n1', false]);
  });

  it('learns of an alarm', async () => {
    const { clientUrl } = (await secured()).node('n1');
    const action = AlarmRequest_AlarmAction.ACTIVATE;
    await rootAt(clientUrl).unary(Maintenance.method.alarm, {
      action,
      memberID: 1n,
      alarm: AlarmType.NOSPACE,
    });
    const state = connect([clientUrl]).observe();
    const told = () => state.value.rows.map((row) => row.hidden?.alarm ?? row.status?.errors).join();
    await expect.poll(told).toMatch(/nospace/i);
  });
});

it('nothing is written to endpoints that do not tell which cluster they are', async ({ onTestFinished }) => {
  const start = () =>
    LyingServer.start([
      [
        Maintenance.method.status,
        (reply) => reply.end({ code: 7, message: 'etcdserver: permission denied' }),
      ],
      [Watch.method.watch, () => undefined],
    ]);
  const servers = await Promise.all([start(), start()]);
  for (const server of servers) onTestFinished(() => server.stop());
  const client = store.add(new EtcdClient({ endpoints: servers.map(({ endpoint }) => endpoint), log }));
  await expect(put(client, { key })).rejects.toMatchObject({ code: 'DEADLINE_EXCEEDED' });
  expect(servers.filter(({ calls }) => calls.has('Put'))).toEqual([]);
});
