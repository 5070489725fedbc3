import { beforeEach, describe, expect, it } from 'vitest';
import type { LocalClusters } from '../../../src-main/local/local-clusters';
import { etcdFolders, isLast } from '../../support/etcd/etcd';
import {
  allNodes,
  clusterOf,
  LocalFixture,
  nodeOf,
  nodeState,
  plan,
  startedCluster,
} from '../../support/local-clusters';
import { until } from '../../support/until';
import { forTest } from '../../support/for-test';

describe.each(etcdFolders().filter(isLast))('a node that etcdctl removes; etcd $version', (etcd) => {
  let fixture: LocalFixture;
  let clusters: LocalClusters;
  let id: string;
  beforeEach(async () => {
    fixture = await forTest(LocalFixture.make(etcd));
    clusters = await fixture.open();
  });

  const etcdctl = (...words: string[]) => fixture.etcdctl(clusterOf(clusters, id), ...words);
  const removed = () => clusterOf(clusters, id).nodes.flatMap((node) => (node.isRemoved ? node.name : []));
  async function create(size: number): Promise<void> {
    id = await startedCluster(clusters, plan(size));
  }
  async function remove(name: string): Promise<void> {
    const row = clusters.observer(id).state.value.rows.find((each) => each.name === name);
    // A call that fails during an election may still remove it.
    await until(`${name} is removed`, () =>
      etcdctl('member', 'remove', row?.status?.memberId ?? '').catch((error: unknown) =>
        String(error).includes('member not found'),
      ),
    );
    await expect.poll(removed).toContain(name);
  }

  it('while it does not answer counts as removed until it is replaced, also in the next app', async () => {
    await create(3);
    await clusters.addNode(id, false);
    await until('n4 has joined', () => nodeOf(clusters, id, 'n4').joins === null);
    await expect
      .poll(() => clusters.observer(id).state.value.list)
      .toContainEqual(expect.objectContaining({ name: 'n4', node: 'n4', isLearner: true }));
    await clusters.killNode(id, 'n4');
    await clusters.pauseNode(id, 'n3');
    await remove('n4');
    expect(removed()).toEqual(['n4']);
    await remove('n3');
    const unlisted = () => clusters.observer(id).state.value.rows.filter(({ isUnlisted }) => isUnlisted);
    await expect.poll(unlisted).toMatchObject([{ name: 'n3' }, { name: 'n4' }]);

    await clusters.replaceNode(id, 'n4');
    await until('n4 has joined again', () => nodeOf(clusters, id, 'n4').joins === null);
    await expect(clusters.replaceNode(id, 'n3')).rejects.toMatchObject({ code: 'TOO_MANY_LEARNERS' });
    await clusters.stop(id);
    await clusters.close();
    clusters = await fixture.open();
    expect(removed()).toEqual(['n3']);
    await clusters.start(id);
    expect(nodeOf(clusters, id, 'n3').state).not.toHaveProperty('pid');
    await nodeState(clusters, id, 'n1', 'up');
  });

  it('can be added again by hand once its data is deleted, although that costs the quorum', async () => {
    await create(2);
    await remove('n2');
    await nodeState(clusters, id, 'n2', 'exited');
    await nodeState(clusters, id, 'n1', 'up');
    const { peerPort } = nodeOf(clusters, id, 'n2');
    await until('n1 leads', () => clusters.observer(id).state.value.leader?.name === 'n1');
    await etcdctl('member', 'add', 'n2', `--peer-urls=http://127.0.0.1:${peerPort}`);
    await nodeState(clusters, id, 'n1', 'unhealthy');
    await expect
      .poll(() => clusters.observer(id).state.value.list)
      .toContainEqual(expect.objectContaining({ name: '', node: 'n2' }));
    expect(removed()).toEqual(['n2']);
    await clusters.onData(id, 'n2', 'lose');
    await expect.poll(removed).toEqual([]);
    await clusters.start(id);
    await allNodes(clusters, id, 'up');
  });

  it('still has data to recover from', async () => {
    await create(2);
    await etcdctl('put', 'k', 'v');
    // A leader applies its own removal before it ends.
    const name = await until('one leads', () => clusters.observer(id).state.value.leader?.name);
    await remove(name);
    await nodeState(clusters, id, name, 'exited');
    await clusters.stop(id);
    await clusters.recoverFrom(id, name);
    await allNodes(clusters, id, 'up');
    expect(await etcdctl('get', 'k')).toBe('k\nv\n');
    await clusters.stop(id);
    expect(removed()).toEqual([]);
  });
});
