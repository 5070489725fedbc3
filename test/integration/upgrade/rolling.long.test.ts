import { describe, expect, it } from 'vitest';
import { canStepBack, compareMinors } from '../../../src-shared/etcd/versions';
import { etcdFolders, firstEtcd } from '../../support/etcd/etcd';
import { allNodes, leader } from '../../support/local-clusters';
import { chosen, RollingCluster } from '../../support/rolling';

const timeout = 600_000;
const etcds = etcdFolders().toSorted((a, b) => compareMinors(a.version, b.version));
const [oldest = firstEtcd(), newest = firstEtcd()] = [etcds[0], etcds.at(-1)];
/** Each etcd with the one before it. */
const steps = etcds.flatMap((newer, index) => {
  const older = etcds[index - 1];
  return older ? [{ older, newer }] : [];
});
const downgrades = steps.filter(({ older, newer }) => canStepBack(newer.version, older.version));

describe('a rolling change of etcd', { timeout }, () => {
  it.for([
    [3, 'none'],
    [3, 'password'],
    [2, 'mutual-tls'],
    [1, 'none'],
  ] as const)('takes %i nodes with security %s up and down, and loses no write', async ([size, security]) => {
    const cluster = await RollingCluster.start(oldest, size, { security });
    await cluster.underWrites(async () => {
      await cluster.roll(await cluster.otherPath('other'));
      for (const { newer } of steps) await cluster.roll(chosen(newer));
      for (const { older } of downgrades.toReversed()) await cluster.roll(chosen(older));
    });
    await cluster.clusters.stop(cluster.id);
    await cluster.clusters.start(cluster.id);
    await allNodes(cluster.clusters, cluster.id, 'up');
  });

  it('takes a node back that does not come up, and can then go back altogether', async () => {
    const cluster = await RollingCluster.start(newest);
    const node = await leader(cluster.clusters, cluster.id);
    await cluster.underWrites(async () => {
      const job = await cluster.begin(await cluster.otherPath('broken', node));
      expect(await job.ended).toMatchObject({
        trouble: { failure: { code: 'ETCD_CHANGE_HALTED', data: { node, isBack: true } } },
      });
      const others = cluster.state.nodes.map(({ name }) => name).filter((name) => name !== node);
      expect(cluster.state.rolling?.nodes.toSorted()).toEqual(others);
      await expect(cluster.begin(await cluster.otherPath('third'))).rejects.toMatchObject({
        code: 'ETCD_CHANGE_UNFINISHED',
      });
      await cluster.roll(chosen(newest));
    });
  });

  it('is refused beforehand where etcd has no such step, or a node is down', async () => {
    const cluster = await RollingCluster.start(newest);
    const other = await cluster.otherPath('other');
    for (const [version, code] of [
      ['3.99.0', 'ETCD_STEPWISE'],
      ['3.2.0', 'ETCD_NO_DOWNGRADE'],
    ] as const) {
      cluster.fixture.versions.set(other.etcdPath, version);
      await expect(cluster.begin({ ...other, version })).rejects.toMatchObject({ code });
    }
    cluster.fixture.versions.delete(other.etcdPath);
    await cluster.clusters.killNode(cluster.id, 'n1');
    await expect(cluster.begin(other)).rejects.toMatchObject({ code: 'ETCD_CHANGE_NEEDS_NODE' });
    expect(cluster.jobs.state.value.jobs).toEqual([]);
  });

  it('ends when the cluster is stopped, and keeps other actions away until then', async () => {
    const cluster = await RollingCluster.start(newest);
    const other = await cluster.otherPath('other');
    const job = await cluster.begin(other);
    await expect(cluster.clusters.stopNode(cluster.id, 'n1')).rejects.toMatchObject({ code: 'BUSY' });
    await expect(cluster.begin(other)).rejects.toMatchObject({ code: 'BUSY' });
    await cluster.clusters.stop(cluster.id);
    expect(await job.ended).toMatchObject({ state: 'cancelled' });
    await allNodes(cluster.clusters, cluster.id, 'stopped');
  });

  it.for([
    ...steps.map(({ older, newer }) => [older.version, newer.version, older, newer] as const),
    ...downgrades.map(({ older, newer }) => [newer.version, older.version, newer, older] as const),
  ])('from %s to %s goes back or finishes after a cancel and a restart', async ([, , from, to]) => {
    const cluster = await RollingCluster.start(from);
    const { id, fixture } = cluster;
    await fixture.etcdctl(cluster.state, 'put', 'kept', 'yes');
    await cluster.cancelAfter(2, chosen(to));
    await fixture.close();
    cluster.clusters = await fixture.open();
    await cluster.clusters.start(id);
    await allNodes(cluster.clusters, id, 'up');
    const { nodes, rolling } = cluster.state;
    expect(rolling?.nodes).toHaveLength(2);
    expect(await cluster.versions()).toEqual(
      nodes.map(({ name }) => (rolling?.nodes.includes(name) ? to : from).version),
    );
    await cluster.roll(chosen(from));

    await cluster.cancelAfter(1, chosen(to));
    await cluster.clusters.stop(id);
    await expect(cluster.clusters.recoverFrom(id, 'n1')).rejects.toMatchObject({
      code: 'ETCD_CHANGE_UNFINISHED',
    });
    await cluster.roll(chosen(to));
    expect(await fixture.etcdctl(cluster.state, 'get', 'kept')).toBe('kept\nyes\n');
  });
});
