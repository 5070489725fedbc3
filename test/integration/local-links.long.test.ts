import { beforeEach, describe, expect, it, onTestFinished } from 'vitest';
import { silentLog } from '../../src-main/base/log';
import { put } from '../../src-main/etcd/calls/kv';
import { LocalClients } from '../../src-main/local/local-clients';
import { etcdFolders } from '../support/etcd/etcd';
import { etcdctlAt } from '../support/etcd/etcdctl';
import {
  allNodes,
  clusterOf,
  leader,
  LocalFixture,
  nodeOf,
  nodeState,
  pidOf,
  plan,
  startedCluster,
} from '../support/local-clusters';
import { watchElections } from '../support/elections';
import { until } from '../support/until';
import { forTest } from '../support/for-test';

const [etcd] = etcdFolders().slice(-1);

/** What other processes see of a cluster whose links are led through the app, or no more. */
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
    const clients = new LocalClients(clusters.state, (each) => clusters.observer(each), silentLog);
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

  it('are whole and direct when it is to keep running, and can be cut again when it is not', async () => {
    const { clusters, id, first } = await cluster(3);
    await clusters.disturb(id, { kind: 'cut-off', node: first });
    await leader(clusters, id, first);
    await clusters.heal(id, null);
    await leader(clusters, id);
    await allNodes(clusters, id, 'up');
    await clusters.disturb(id, { kind: 'link', from: 'n1', to: 'n2', bothWays: true, trouble: slow });
    await clusters.setKeepRunning(id, true);
    expect(clusterOf(clusters, id).faults).toEqual([]);
    await expect(clusters.disturb(id, { kind: 'cut-off', node: 'n1' })).rejects.toMatchObject({
      code: 'LINKS_DIRECT',
    });
    await expect(clusters.dropLink(id, ['n1', 'n2'])).rejects.toMatchObject({ code: 'LINKS_DIRECT' });
    expect(nodeOf(clusters, id, 'n1').openToPages).toBe('direct-links');
    await clusters.setKeepRunning(id, false);
    expect(nodeOf(clusters, id, 'n1').openToPages).toBeNull();
    await clusters.disturb(id, { kind: 'cut-off', node: 'n1' });
    await clusters.heal(id, null);
  });

  it('become direct also for a node that is still without a leader when its cut is healed', async () => {
    const { clusters, id } = await cluster(3);
    await clusters.disturb(id, { kind: 'cut-off', node: 'n2' });
    await nodeState(clusters, id, 'n2', 'unhealthy');
    const pids = () => clusterOf(clusters, id).nodes.map(pidOf);
    const before = pids();
    await clusters.setKeepRunning(id, true);
    expect(pids().filter((pid) => before.includes(pid))).toEqual([]);
    await clusters.stop(id);
  });

  it('become direct when the app closes, for a kept node that was alone before', async () => {
    const { clusters, id } = await cluster(1);
    const pid = pidOf(nodeOf(clusters, id, 'n1'));
    await clusters.setKeepRunning(id, true);
    expect(pidOf(nodeOf(clusters, id, 'n1'))).toBe(pid);
    await clusters.addNode(id, true);
    await until('n2 has its vote', () => nodeOf(clusters, id, 'n2').joins === null);
    const before = clusterOf(clusters, id);
    await fixture.close();
    await until('they agree without the app', () =>
      fixture.etcdctl(before, 'put', 'a', 'b').then(
        () => true,
        () => false,
      ),
    );
    const again = await fixture.open();
    await allNodes(again, id, 'up');
    await again.stop(id);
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

  it('stay as they are while a restart could cost the quorum, and a paused node stays paused', async () => {
    const { clusters, id } = await cluster(3);
    await clusters.pauseNode(id, 'n3');
    await nodeState(clusters, id, 'n3', 'paused');
    const pids = () => ['n1', 'n2', 'n3'].map((name) => pidOf(nodeOf(clusters, id, name)));
    const before = pids();
    await clusters.setKeepRunning(id, true);
    expect(pids()).toEqual(before);
    await clusters.setKeepRunning(id, false);
  });
});

const slow = { kind: 'slow', delayMs: 20, jitterMs: 0, bytesPerSecond: null } as const;
