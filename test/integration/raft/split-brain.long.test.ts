import { cp } from 'node:fs/promises';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { pause } from '../../../src-main/base/live';
import { silentLog } from '../../../src-main/base/log';
import { getKey, put } from '../../../src-main/etcd/calls/kv';
import { KV } from '../../../src-main/etcd/gen/kv_pb';
import { Maintenance } from '../../../src-main/etcd/gen/maintenance_pb';
import { EtcdChannel } from '../../../src-main/etcd/client/channel';
import { EtcdClient } from '../../../src-main/etcd/client/client';
import { openCredentials } from '../../../src-main/etcd/client/credentials';
import { MemberObserver } from '../../../src-main/members/observer';
import { etcdFolders, planCluster, startCluster } from '../../support/etcd/etcd';
import { answering, encoded, type Lie, LyingServer } from '../../support/etcd/lying-server';
import { enableAuth } from '../../support/etcd/secured';
import { until } from '../../support/until';

const key = Uint8Array.of(0);
const root = { name: 'root', password: 'secret' };

function connect(endpoints: readonly string[], credentials = openCredentials({ user: null, tls: null })) {
  const client = new EtcdClient({ credentials, endpoints, log: silentLog });
  const observer = new MemberObserver({ credentials, intervalMs: () => 100, log: silentLog });
  onTestFinished(() => [observer, client].forEach((each) => each.dispose()));
  observer.setEndpoints(endpoints.map((url) => ({ url, name: '', running: true })));
  const groups = () => observer.state.value.clusters?.map((each) => each.endpoints);
  return { client, state: observer.state, groups };
}

/** Takes the cluster far ahead. Returns credentials whose token names a Raft index that an idle cluster never reaches. */
async function signedInAhead(endpoint: string) {
  const credentials = openCredentials({ user: root, tls: null });
  const channel = new EtcdChannel(endpoint, openCredentials({ user: root, tls: null }));
  const later = new EtcdChannel(endpoint, credentials);
  onTestFinished(() => [channel, later].forEach((each) => each.dispose()));
  for (let count = 0; count < 100; count++) await channel.unary(KV.method.put, { key });
  await later.unary(KV.method.range, { key });
  return credentials;
}

describe.each(etcdFolders())('with etcd $version', ({ folder }) => {
  it.each(['off', 'on'])(
    'a member that was forced into a new cluster counts as a different cluster; authentication %s',
    async (auth) => {
      const old = await startCluster({ folder, size: 3 });
      onTestFinished(() => old.dispose());
      if (auth === 'on')
        await enableAuth({ etcdctl: (args) => old.etcdctl(args, old.endpoints.slice(0, 1)) });
      const forced = await planCluster({ folder, size: 1, flags: ['--force-new-cluster=true'] });
      onTestFinished(() => forced.dispose());
      await old.node('n1').kill('SIGTERM');
      await cp(old.node('n1').dataFolder, forced.node('n1').dataFolder, { recursive: true });
      forced.node('n1').start();
      await Promise.all([old.healthy(), forced.healthy()]);

      const sides = [forced.endpoints, old.endpoints.slice(1)];
      const credentials = auth === 'on' ? await signedInAhead(forced.node('n1').clientUrl) : undefined;
      const { client, state, groups } = connect(sides.flat(), credentials);
      await expect.poll(groups).toEqual(sides);
      expect(new Set(state.value.clusters?.map(({ clusterId }) => clusterId)).size).toBe(1);
      expect(state.value.leader).toBeNull();
      await expect(put(client, { key })).rejects.toMatchObject({ code: 'DIFFERENT_CLUSTERS' });
    },
  );

  it('a user reads again after the cluster went back to before their sign-in', async () => {
    const cluster = await startCluster({ folder, size: 1 });
    onTestFinished(() => cluster.dispose());
    await enableAuth(cluster);
    const node = cluster.node('n1');
    await node.kill('SIGTERM');
    await cp(node.dataFolder, `${node.dataFolder}-old`, { recursive: true });
    node.start();
    await node.healthy();
    const credentials = await signedInAhead(node.clientUrl);
    await node.kill();
    node.start([`--data-dir=${node.dataFolder}-old`]);
    await node.healthy();

    const client = new EtcdClient({ credentials, endpoints: cluster.endpoints, log: silentLog });
    onTestFinished(() => client.dispose());
    await expect.poll(() => getKey(client, key, { deadlineMs: 1000 })).toBeNull();
  });

  it('a denied read proves a quorum', async () => {
    const cluster = await startCluster({ folder, size: 2 });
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

describe('of members that each say they lead,', () => {
  const [{ status }, { range }] = [Maintenance.method, KV.method];

  /** `read` gets the answer of a member with a quorum. */
  async function leading(memberId: bigint, read = (answer: Lie) => answer): Promise<string> {
    const header = { clusterId: 1n, memberId, revision: 1n, raftTerm: memberId };
    const server = await LyingServer.start([
      [status, answering(encoded(status.output, { header, leader: memberId, raftTerm: memberId }))],
      [range, read(answering(encoded(range.output, { header })))],
    ]);
    onTestFinished(() => server.stop());
    return server.endpoint;
  }
  const timeOut: Lie = (reply) => reply.end({ code: 14, message: 'etcdserver: request timed out' });

  it('one that cannot confirm a read is not another cluster', async () => {
    const read = vi.fn(timeOut);
    const { state } = connect([await leading(1n, () => read), await leading(2n)]);
    await until('it was checked twice', () => read.mock.calls.length >= 2);
    expect(state.value).toMatchObject({ clusters: null, leader: { memberId: '2' } });
  });

  it('the one with the lower term is not called stalled once they count as different clusters', async () => {
    const { state, groups } = connect([await leading(1n), await leading(2n)]);
    await until('they are told apart', () => groups() !== undefined);
    // A member counts as stalled after 5 s.
    await pause(6000);
    expect(state.value.rows.filter(({ isStalled }) => isStalled)).toEqual([]);
  });

  it('an old leader and a slow read do not hide a split, and every side is offered', async () => {
    const slowly =
      (answer: Lie): Lie =>
      (reply, request) =>
        void setTimeout(answer, 5500, reply, request);
    const endpoints = [await leading(1n, () => timeOut), await leading(2n), await leading(3n, slowly)];
    await expect.poll(connect(endpoints).groups).toEqual(endpoints.map((each) => [each]));
  });
});
