import { expect, it } from 'vitest';
import { findPorts } from '../../../src-main/local/process/ports';
import { type EtcdFolder, etcdFolders, isLast } from '../../support/etcd/etcd';
import {
  allNodes,
  clusterOf,
  LocalFixture,
  nodeOf,
  plan,
  startedCluster,
} from '../../support/local-clusters';
import { until } from '../../support/until';
import { forTest } from '../../support/for-test';

async function running(etcd: EtcdFolder, size: number) {
  const fixture = await forTest(LocalFixture.make(etcd));
  const clusters = await fixture.open();
  const id = await startedCluster(clusters, plan(size));
  return { fixture, clusters, id };
}

it.each(etcdFolders())(
  'the last node serves again when it is killed right after the others were removed; etcd $version',
  async (etcd) => {
    const { fixture, clusters, id } = await running(etcd, 3);
    for (const node of ['n3', 'n2']) await clusters.removeNode(id, node);
    await clusters.killNode(id, 'n1');
    await clusters.startNode(id, 'n1');
    await allNodes(clusters, id, 'up');
    expect(await fixture.etcdctl(clusterOf(clusters, id), 'put', 'k', 'v')).toBe('OK\n');
  },
);

it.each(etcdFolders().filter(isLast))(
  'a node cannot go back to a copy from before a change of the members; etcd $version',
  async (etcd) => {
    const { clusters, id } = await running(etcd, 1);
    const changes: (() => unknown)[] = [
      () => clusters.addNode(id, false),
      () => clusters.promoteNode(id, 'n2'),
      async () => {
        const port = await findPorts(nodeOf(clusters, id, 'n2').peerPort + 1, {
          count: 2,
          reserved: new Map(),
        });
        await clusters.moveNode(id, 'n2', port);
      },
      () => clusters.removeNode(id, 'n2'),
    ];
    for (const change of changes) {
      await clusters.onData(id, 'n1', 'keepCopy');
      await change();
      await until('all have joined', () => clusterOf(clusters, id).nodes.every(({ joins }) => !joins));
      await allNodes(clusters, id, 'up');
      await expect.poll(() => nodeOf(clusters, id, 'n1').copiedAt).toBeNull();
      await expect(clusters.onData(id, 'n1', 'useCopy')).rejects.toMatchObject({ code: 'NOT_FOUND' });
    }
  },
);

it.each(etcdFolders())(
  'a node keeps its vote when all are killed right after it got it; etcd $version',
  async (etcd) => {
    const { clusters, id } = await running(etcd, 2);
    await clusters.addNode(id, true);
    await until('n3 votes', () => nodeOf(clusters, id, 'n3').joins === null);
    await Promise.all(['n1', 'n2', 'n3'].map((node) => clusters.killNode(id, node)));
    for (const node of ['n1', 'n3']) await clusters.startNode(id, node);
    await expect.poll(() => nodeOf(clusters, id, 'n3').state.kind).toBe('up');
  },
);

it.each(etcdFolders())(
  'the members keep a new port when all are killed right after they learned it; etcd $version',
  async (etcd) => {
    const { clusters, id } = await running(etcd, 2);
    const port = await findPorts(nodeOf(clusters, id, 'n2').peerPort + 1, { count: 4, reserved: new Map() });
    await clusters.moveNode(id, 'n1', port);
    await until('the members know', () => nodeOf(clusters, id, 'n1').movedFrom === undefined);
    await Promise.all(['n1', 'n2'].map((node) => clusters.killNode(id, node)));
    await clusters.moveNode(id, 'n2', port + 2);
    await clusters.start(id);
    await expect.poll(() => nodeOf(clusters, id, 'n2').state.kind).toBe('up');
  },
);
