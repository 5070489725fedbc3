import { beforeEach, describe, expect, it, onTestFinished } from 'vitest';
import { silentLog } from '../../src-main/base/log';
import { put } from '../../src-main/etcd/calls/kv';
import { ClusterClients } from '../../src-main/local/cluster-clients';
import { etcdFolders } from '../support/etcd/etcd';
import { etcdctlAt } from '../support/etcd/etcdctl';
import {
  allNodes,
  clusterOf,
  leader,
  LocalFixture,
  nodeOf,
  nodeState,
  plan,
  startedCluster,
} from '../support/local-clusters';
import { watchElections } from '../support/elections';
import { until } from '../support/until';
import { forTest } from '../support/for-test';

const [etcd] = etcdFolders().slice(-1);

/** What other processes see of a cluster whose links have faults. */
describe('the links of a local cluster', () => {
  let fixture: LocalFixture;
  beforeEach(async () => {
    fixture = await forTest(LocalFixture.make(etcd));
  });

  async function cluster(size: number) {
    const clusters = await fixture.open();
    const id = await startedCluster(clusters, plan(size));
    return { clusters, id, first: await leader(clusters, id) };
  }

  it('do not lose a write to a follower whose messages are cut in one direction', async () => {
    const { clusters, id, first } = await cluster(3);
    const clients = new ClusterClients(clusters, silentLog);
    onTestFinished(() => clients.dispose());
    const client = clients.client(id);
    const used = await client.pick();
    const isLeader = used.endpoint === nodeOf(clusters, id, first).clientUrl;
    const { endpoint } = isLeader ? await client.pick({ avoid: used }) : used;
    const name = clusterOf(clusters, id).nodes.find(({ clientUrl }) => clientUrl === endpoint)?.name ?? '';
    expect(name).not.toBe(first);
    await clusters.disturb(id, {
      kind: 'link',
      from: name,
      to: first,
      bothWays: false,
      trouble: { kind: 'cut' },
    });
    const { header } = await put(client, { key: Buffer.from('a') });
    expect(header?.revision).toBe(2n);
  });

  it('leave no group of nine nodes a quorum when they are split into three, until they are healed', async () => {
    const { clusters, id } = await cluster(9);
    const writes = clusterOf(clusters, id).nodes.map(
      ({ clientUrl }) =>
        () =>
          etcdctlAt(etcd?.folder ?? '', [clientUrl])('put', 'a', 'b', '--command-timeout=1s'),
    );
    const groups = [0, 3, 6].map((from) => [1, 2, 3].map((nth) => `n${from + nth}`));
    await clusters.disturb(id, { kind: 'split', groups });
    const refused = await Promise.allSettled(writes.map((write) => write()));
    expect(refused.map(({ status }) => status)).toEqual(Array(9).fill('rejected'));
    await until('nobody leads', () => clusters.observer(id).state.value.leader === null);
    await clusters.heal(id, null);
    await leader(clusters, id);
    await allNodes(clusters, id, 'up');
    await fixture.etcdctl(clusterOf(clusters, id), 'put', 'a', 'b');
  });

  it('and a pause are no reason for a new leader any more once they are whole again', async () => {
    const { clusters, id, first } = await cluster(3);
    const electionOf = watchElections(clusters, id);
    await clusters.disturb(id, { kind: 'cut-off', node: first });
    await clusters.heal(id, null);
    await clusters.pauseNode(id, first);
    await clusters.resumeNode(id, first);
    const last = await leader(clusters, id);
    await clusters.killNode(id, last);
    const second = await leader(clusters, id, last);
    const change = await electionOf(second);
    expect(change.lost).toMatchObject({ node: last, how: 'killed' });
  });

  it('of a node that is cut off stay cut when it gets other ports', async () => {
    const { clusters, id } = await cluster(3);
    await clusters.disturb(id, { kind: 'cut-off', node: 'n3' });
    await leader(clusters, id, 'n3');
    await clusters.moveNode(id, 'n3', nodeOf(clusters, id, 'n3').clientPort + 2);
    const n3 = etcdctlAt(etcd?.folder ?? '', [nodeOf(clusters, id, 'n3').clientUrl]);
    await nodeState(clusters, id, 'n3', 'unhealthy');
    await expect(n3('put', 'a', 'b', '--command-timeout=1s')).rejects.toThrow();
    await clusters.heal(id, null);
    await allNodes(clusters, id, 'up');
  });

  it('have no faults of a node that was removed, so the next one of its name joins', async () => {
    const { clusters, id } = await cluster(3);
    const ofOthers = { kind: 'link', from: 'n1', to: 'n2', bothWays: true, trouble: slow } as const;
    await clusters.disturb(id, ofOthers);
    await clusters.disturb(id, { ...ofOthers, to: 'n3' });
    await clusters.disturb(id, { kind: 'cut-off', node: 'n3' });
    await clusters.disturb(id, { kind: 'split', groups: [['n1', 'n2'], ['n3']] });
    await leader(clusters, id, 'n3');
    for (const name of ['n1', 'n2']) await nodeState(clusters, id, name, 'up');
    await clusters.removeNode(id, 'n3');
    expect(clusterOf(clusters, id).faults.map(({ fault }) => fault)).toEqual([ofOthers]);
    await clusters.addNode(id, true);
    await until('n3 has its vote', () => nodeOf(clusters, id, 'n3').joins === null);
  });
});

const slow = { kind: 'slow', delayMs: 20, jitterMs: 0, bytesPerSecond: null } as const;
