import { createServer } from 'node:net';
import { beforeEach, describe, expect, it, onTestFinished } from 'vitest';
import type { LocalClusters } from '../../../src-main/local/local-clusters';
import { findPorts, firstPort } from '../../../src-main/local/process/ports';
import { etcdFolders } from '../../support/etcd/etcd';
import { enableAuth } from '../../support/etcd/secured';
import {
  clusterOf,
  LocalFixture,
  nodeOf,
  nodeState,
  plan,
  startedCluster,
} from '../../support/local-clusters';
import { until } from '../../support/until';
import { forTest } from '../../support/for-test';

// The oldest etcd tells its status without a user, so there the app sees a node serve with authentication on.
describe.each(etcdFolders().slice(0, 1))('a node that gets other ports, with etcd $version', (etcd) => {
  let fixture: LocalFixture;
  let clusters: LocalClusters;
  let id: string;
  beforeEach(async () => {
    fixture = await forTest(LocalFixture.make(etcd));
    clusters = await fixture.open();
  });

  async function create(size: number): Promise<void> {
    id = await startedCluster(
      clusters,
      plan(size, { tuning: { ...plan(size).tuning, heartbeatMs: 50, electionMs: 500 } }),
    );
  }

  /** A single voter takes in the learner n2 at once; more of them would wait 5 s. */
  async function createWithStoppedLearner(): Promise<void> {
    await create(1);
    await clusters.addNode(id, false);
    await nodeState(clusters, id, 'n2', 'up');
    await until('n2 has joined', () => nodeOf(clusters, id, 'n2').joins === null);
    await clusters.stopNode(id, 'n2');
  }

  async function move(node: string): Promise<void> {
    const highest = Math.max(...clusterOf(clusters, id).nodes.map(({ peerPort }) => peerPort));
    await clusters.moveNode(id, node, await findPorts(highest + 1, { count: 2, reserved: new Map() }));
  }

  it('for its metrics can be neither joined nor duplicated', async () => {
    const port = await findPorts(firstPort() + 6, { count: 1, reserved: new Map() });
    const extraFlags = [`--listen-metrics-urls=http://127.0.0.1:${port}`];
    id = await startedCluster(clusters, plan(1, { tuning: { ...plan(1).tuning, extraFlags } }));
    await expect(clusters.addNode(id, true)).rejects.toMatchObject({ code: 'FLAG_REFUSED' });
    await expect(clusters.duplicate(id, 'copy')).rejects.toMatchObject({ code: 'FLAG_REFUSED' });
  });

  it('from the start keeps new nodes off the default ports', async () => {
    const own = await findPorts(firstPort() + 6, { count: 2, reserved: new Map() });
    id = await startedCluster(clusters, plan(1, { firstPort: own }));
    await clusters.addNode(id, false);
    expect(nodeOf(clusters, id, 'n2').clientPort).toBeGreaterThan(own);
  });

  it('keeps its old peer port from a new node, which would be taken for the same member', async () => {
    await create(3);
    await clusters.stopNode(id, 'n3');
    const { clientPort } = nodeOf(clusters, id, 'n3');
    await move('n3');
    await expect(clusters.addNode(id, false)).rejects.toMatchObject({ code: 'MEMBERS_NOT_CONNECTED' });
    expect(clusterOf(clusters, id).nodes.map(({ name }) => name)).toEqual(['n1', 'n2', 'n3']);
    await clusters.moveNode(id, 'n3', clientPort);
  });

  it('moves alone, also when two windows ask at once', async () => {
    await createWithStoppedLearner();
    await clusters.stopNode(id, 'n1');
    const port = await findPorts(nodeOf(clusters, id, 'n2').peerPort + 1, { count: 4, reserved: new Map() });
    const moves = [clusters.moveNode(id, 'n1', port), clusters.moveNode(id, 'n2', port + 2)];
    expect(await Promise.allSettled(moves)).toMatchObject([
      { status: 'fulfilled' },
      { reason: { code: 'NODE_STILL_MOVING' } },
    ]);
  });

  it('keeps its data when it got its vote by hand while it was down', async () => {
    await create(2);
    await clusters.addNode(id, false);
    await until('n3 has joined', () => nodeOf(clusters, id, 'n3').joins === null);
    await until('n3 is a learner', () => nodeOf(clusters, id, 'n3').isLearner);
    const listed = () => clusters.observer(id).state.value.list?.find(({ node }) => node === 'n3');
    const { memberId } = await until('n3 is listed', listed);
    const voter = { ...clusterOf(clusters, id), nodes: [nodeOf(clusters, id, 'n1')] };
    await clusters.stopNode(id, 'n3');
    await fixture.etcdctl(voter, 'member', 'promote', memberId);
    await move('n3');
    expect(nodeOf(clusters, id, 'n3').joins).toBeNull();
  });

  it('can leave a port that kept it from joining', async () => {
    await createWithStoppedLearner();
    const holder = createServer().listen(nodeOf(clusters, id, 'n2').clientPort, '127.0.0.1');
    onTestFinished(() => void holder.close());
    await expect(clusters.replaceNode(id, 'n2')).rejects.toMatchObject({
      code: 'REPLACED_IN_PART',
      data: { node: 'n2', because: [{ code: 'NODE_PORT_TAKEN' }] },
    });
    await move('n2');
    await clusters.startNode(id, 'n2');
    await nodeState(clusters, id, 'n2', 'up');
  });

  it('no longer says that its old port is taken', async () => {
    await create(1);
    await clusters.stop(id);
    const holder = createServer().listen(nodeOf(clusters, id, 'n1').clientPort, '127.0.0.1');
    onTestFinished(() => void holder.close());
    await expect(clusters.start(id)).rejects.toMatchObject({ code: 'NODE_PORT_TAKEN' });
    await move('n1');
    expect(nodeOf(clusters, id, 'n1').state).toEqual({ kind: 'stopped' });
  });

  it('can take its own peer port for clients', async () => {
    await create(1);
    await clusters.moveNode(id, 'n1', nodeOf(clusters, id, 'n1').peerPort);
    await nodeState(clusters, id, 'n1', 'up');
  });

  it('is found although it was away while all others got theirs', async () => {
    await create(3);
    await clusters.stopNode(id, 'n3');
    for (const node of ['n1', 'n2', 'n3'])
      await until(`${node} moves`, () =>
        move(node).then(
          () => true,
          () => false,
        ),
      );
    await clusters.startNode(id, 'n3');
    const url = `:${nodeOf(clusters, id, 'n3').peerPort},`;
    const voter = { ...clusterOf(clusters, id), nodes: [nodeOf(clusters, id, 'n1')] };
    await until('it is listed', async () => (await fixture.etcdctl(voter, 'member', 'list')).includes(url));
    // Its first request may have been lost, and etcd takes 6 s to repeat it or 4 s to stop.
    await clusters.killNode(id, 'n3');
  });

  it('is made known to the members once authentication is off again', async () => {
    await create(1);
    const etcdctl = (...args: readonly string[]) => fixture.etcdctl(clusterOf(clusters, id), ...args);
    await enableAuth({ etcdctl: (args: readonly string[]) => etcdctl(...args) });
    await move('n1');
    await nodeState(clusters, id, 'n1', 'up');
    await etcdctl('--user=root:secret', 'auth', 'disable');
    const url = `:${nodeOf(clusters, id, 'n1').peerPort},`;
    await until('the new port is listed', async () => (await etcdctl('member', 'list')).includes(url));
  });
});
