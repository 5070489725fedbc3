import { rename, rm } from 'node:fs/promises';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import type { LocalClusters } from '../../../src-main/local/local-clusters';
import { scenarioEtcds } from '../../support/etcd/etcd';
import { allNodes, clusterOf, LocalFixture, nodeOf, nodeState, plan } from '../../support/local-clusters';

describe.each(scenarioEtcds())('the data that is left on disk, with etcd $version', (etcd) => {
  let fixture: LocalFixture;
  let clusters: LocalClusters;
  let id: string;
  beforeEach(async () => {
    fixture = await LocalFixture.make(etcd);
    clusters = await fixture.open();
  });
  afterEach(() => fixture.dispose());

  const etcdctl = (...args: string[]) => fixture.etcdctl(clusterOf(clusters, id), ...args);
  const value = async () => (await etcdctl('get', 'key', '--print-value-only')).trim();
  const inNode = (node: string, ...path: string[]) => join(nodeOf(clusters, id, node).folder, ...path);
  async function create(size: number): Promise<void> {
    id = await clusters.create(plan(size));
    await allNodes(clusters, id, 'up');
    await etcdctl('put', 'key', 'old');
  }
  async function restoreFirst(): Promise<void> {
    const [first] = await clusters.databases(id);
    await clusters.restore(id, first?.file ?? '');
    await allNodes(clusters, id, 'up');
  }

  it('brings the keys back when only the write-ahead log is lost, and undoes a restore', async () => {
    await create(1);
    expect(await clusters.databases(id)).toEqual([]);
    await clusters.stop(id);
    await rm(inNode('n1', 'data', 'member', 'wal'), { recursive: true });
    expect(await clusters.databases(id)).toMatchObject([{ node: 'n1', folder: 'data' }]);
    await restoreFirst();
    expect(await value()).toBe('old');
    await etcdctl('put', 'key', 'new');
    await restoreFirst();
    expect(await value()).toBe('old');
    await restoreFirst();
    expect(await value()).toBe('new');
  });

  it('does not start beside data from the other side of a restore', async () => {
    await create(3);
    await clusters.stop(id);
    await restoreFirst();
    await etcdctl('put', 'key', 'new');
    const n3 = { ...clusterOf(clusters, id), nodes: [nodeOf(clusters, id, 'n3')] };
    expect(await fixture.etcdctl(n3, 'get', 'key')).toContain('new');
    const before = await clusters.databases(id);
    await clusters.stop(id);
    for (const { node, folder } of before.filter(({ node }) => node !== 'n3')) {
      await rm(inNode(node, 'data'), { recursive: true });
      await rename(inNode(node, folder), inNode(node, 'data'));
    }
    const mixed = { code: 'NODE_DATA_MIXED', data: { node: 'n3', other: 'n1' } };
    await expect(clusters.start(id)).rejects.toMatchObject(mixed);
    await nodeState(clusters, id, 'n1', 'up');
    await expect(clusters.startNode(id, 'n3')).rejects.toMatchObject(mixed);
    await clusters.stop(id);
    await clusters.recoverFrom(id, 'n3');
    await allNodes(clusters, id, 'up');
    expect(await value()).toBe('new');
  });

  it('of a learner does not count towards a quorum', async () => {
    await create(2);
    await nodeState(clusters, id, await clusters.addNode(id, false), 'up');
    await clusters.onData(id, 'n1', 'lose');
    await expect(clusters.startNode(id, 'n1')).rejects.toMatchObject({
      code: 'NODE_DATA_GONE',
      data: { others: 'few' },
    });
  });
});
