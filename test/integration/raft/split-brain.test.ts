import { cp } from 'node:fs/promises';
import { describe, expect, it, onTestFinished } from 'vitest';
import { silentLog } from '../../../src-main/base/log';
import { put } from '../../../src-main/etcd/calls/kv';
import { KV } from '../../../src-main/etcd/gen/kv_pb';
import { Maintenance } from '../../../src-main/etcd/gen/maintenance_pb';
import { EtcdChannel } from '../../../src-main/etcd/links/channel';
import { EtcdClient } from '../../../src-main/etcd/links/client';
import { openCredentials } from '../../../src-main/etcd/links/credentials';
import { MemberObserver } from '../../../src-main/members/observer';
import { etcdFolders, planCluster, startCluster } from '../../support/etcd/etcd';
import { answering, encoded, LyingServer } from '../../support/etcd/lying-server';
import { enableAuth } from '../../support/etcd/secured';
import { until } from '../../support/until';

const key = Uint8Array.of(0);

function connect(endpoints: readonly string[]) {
  const shared = { credentials: openCredentials({ user: null, tls: null }), log: silentLog };
  const client = new EtcdClient({ ...shared, endpoints });
  const observer = new MemberObserver({ ...shared, intervalMs: () => 100 });
  onTestFinished(() => [observer, client].forEach((each) => each.dispose()));
  observer.setEndpoints(endpoints.map((url) => ({ url, name: '', running: true })));
  return { client, state: observer.state };
}

describe.each(etcdFolders())('with etcd $version', ({ folder }) => {
  it('a member that was forced into a new cluster is told from the others, and nothing is written', async () => {
    const old = await startCluster({ folder, size: 3 });
    onTestFinished(() => old.dispose());
    const forced = await planCluster({ folder, size: 1, flags: ['--force-new-cluster=true'] });
    onTestFinished(() => forced.dispose());
    await old.node('n1').kill('SIGTERM');
    await cp(old.node('n1').dataFolder, forced.node('n1').dataFolder, { recursive: true });
    forced.node('n1').start();
    await Promise.all([old.healthy(), forced.healthy()]);

    const sides = [forced.endpoints, old.endpoints.slice(1)];
    const { client, state } = connect(sides.flat());
    await expect.poll(() => state.value.clusters?.map(({ endpoints }) => endpoints)).toEqual(sides);
    expect(new Set(state.value.clusters?.map(({ clusterId }) => clusterId)).size).toBe(1);
    expect(state.value.leader).toBeNull();
    await expect(put(client, { key })).rejects.toMatchObject({ code: 'DIFFERENT_CLUSTERS' });
  });

  it('a denied read proves a quorum', async () => {
    const cluster = await startCluster({ folder, size: 2, flags: ['--bcrypt-cost=4'] });
    onTestFinished(() => cluster.dispose());
    await enableAuth(cluster);
    const alice = openCredentials({ user: { name: 'alice', password: 'wonder land' }, tls: null });
    const channel = new EtcdChannel(cluster.node('n1').clientUrl, alice);
    onTestFinished(() => channel.dispose());
    await expect(channel.unary(KV.method.range, { key })).rejects.toMatchObject({
      code: 'PERMISSION_DENIED',
    });
    await cluster.node('n2').kill();
    await expect(channel.unary(KV.method.range, { key }, { deadlineMs: 500 })).rejects.not.toMatchObject({
      code: 'PERMISSION_DENIED',
    });
  });
});

it('an old leader that cannot confirm a read is not another cluster', async () => {
  const [{ status }, { range }] = [Maintenance.method, KV.method];
  let refused = 0;
  const leading = async (memberId: bigint, hasQuorum: boolean) => {
    const header = { clusterId: 1n, memberId, revision: 1n, raftTerm: memberId };
    const server = await LyingServer.start([
      [status, answering(encoded(status.output, { header, leader: memberId, raftTerm: memberId }))],
      [
        range,
        hasQuorum
          ? answering(encoded(range.output, { header }))
          : (reply) => {
              refused++;
              reply.end({ code: 14, message: 'etcdserver: request timed out' });
            },
      ],
    ]);
    onTestFinished(() => server.stop());
    return server.endpoint;
  };
  const { state } = connect([await leading(1n, false), await leading(2n, true)]);
  await until('it was checked twice', () => refused >= 2);
  expect(state.value).toMatchObject({ clusters: null, leader: { memberId: '2' } });
});
