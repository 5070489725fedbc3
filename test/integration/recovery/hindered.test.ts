import { once } from 'node:events';
import { createServer } from 'node:net';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it, onTestFinished } from 'vitest';
import type { LocalClusters } from '../../../src-main/local/local-clusters';
import { etcdFolders, isLast } from '../../support/etcd/etcd';
import { etcdctlAt } from '../../support/etcd/etcdctl';
import { allNodes, clusterOf, LocalFixture, nodeOf, nodeState, plan } from '../../support/local-clusters';

describe.each(etcdFolders().filter(isLast))('a recovery with a taken port, with etcd $version', (etcd) => {
  let fixture: LocalFixture;
  let clusters: LocalClusters;
  let id: string;
  beforeEach(async () => {
    fixture = await LocalFixture.make(etcd);
    clusters = await fixture.open();
    id = await clusters.create(plan(3));
    await allNodes(clusters, id, 'up');
    await clusters.stop(id);
  });
  afterEach(() => fixture.dispose());

  async function takePortOf(node: string): Promise<number> {
    const { clientPort } = nodeOf(clusters, id, node);
    const holder = createServer((socket) => socket.destroy()).listen(clientPort, '127.0.0.1');
    onTestFinished(() => void holder.close());
    await once(holder, 'listening');
    return clientPort;
  }

  it('names the port of its first node', async () => {
    const port = await takePortOf('n1');
    await expect(clusters.recoverFrom(id, 'n1')).rejects.toMatchObject({
      value: { code: 'NODE_PORT_TAKEN', data: { node: 'n1', port } },
    });
    expect(clusterOf(clusters, id).recoveryUndone).toBe(true);
  });

  it('restores a snapshot to a node that runs', async () => {
    await takePortOf('n1');
    await expect(clusters.start(id)).rejects.toMatchObject({ code: 'NODE_PORT_TAKEN' });
    await nodeState(clusters, id, 'n2', 'up');
    const file = join(fixture.folder, 'saved.db');
    await etcdctlAt(etcd.folder, [nodeOf(clusters, id, 'n2').clientUrl])('snapshot', 'save', file);
    await expect(clusters.restore(id, file)).rejects.toMatchObject({
      value: { code: 'RECOVERED_IN_PART', data: { node: 'n2' } },
    });
  });

  it('lets the nodes join whose ports are free, and says that it took place', async () => {
    await takePortOf('n2');
    await expect(clusters.recoverFrom(id, 'n1')).rejects.toMatchObject({
      value: { code: 'RECOVERED_IN_PART', data: { node: 'n1' } },
    });
    expect(nodeOf(clusters, id, 'n3')).toMatchObject({ joins: null, state: { kind: 'up' } });
    await expect(clusters.start(id)).rejects.toMatchObject({
      value: { code: 'NODE_PORT_TAKEN', data: { node: 'n2' } },
    });
  });
});
