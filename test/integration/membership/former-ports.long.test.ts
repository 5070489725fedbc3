import { describe, expect, it } from 'vitest';
import { findPorts } from '../../../src-main/local/process/ports';
import { etcdFolders } from '../../support/etcd/etcd';
import { forTest } from '../../support/for-test';
import { allNodes, LocalFixture, nodeOf, plan, startedCluster } from '../../support/local-clusters';
import { until } from '../../support/until';

// Only etcd 3.6 fails to start, but a cluster of any version can get there.
const folders = etcdFolders();
const tested = folders.find(({ version }) => version.startsWith('3.6.')) ?? folders[0];

describe.each(tested ? [tested] : [])('a peer port that a node has left, with etcd $version', (etcd) => {
  it('goes to no other node, so the cluster starts after that node is removed', async () => {
    const fixture = await forTest(LocalFixture.make(etcd));
    let clusters = await fixture.open();
    const tuning = { ...plan(3).tuning, heartbeatMs: 50, electionMs: 500 };
    const id = await startedCluster(clusters, plan(3, { tuning }));
    const { clientPort, peerPort } = nodeOf(clusters, id, 'n3');
    await clusters.moveNode(id, 'n3', await findPorts(peerPort + 3, { count: 2, reserved: new Map() }));
    await until('the members know the new port', () => nodeOf(clusters, id, 'n3').movedFrom === undefined);
    await allNodes(clusters, id, 'up');

    await clusters.addNode(id, true);
    await until('n4 has joined', () => nodeOf(clusters, id, 'n4').joins === null);
    await expect(clusters.moveNode(id, 'n1', clientPort)).rejects.toMatchObject({
      code: 'PEER_PORT_USED_BEFORE',
      data: { port: peerPort, node: 'n3' },
    });
    await clusters.removeNode(id, 'n3');
    await clusters.close();

    clusters = await fixture.open();
    await clusters.start(id);
    await allNodes(clusters, id, 'up');
  });
});
