import { existsSync } from 'node:fs';
import { rm } from 'node:fs/promises';
import { join } from 'node:path';
import { beforeEach, describe, expect, it, vi } from 'vitest';
import type { LocalClusters } from '../../../src-main/local/local-clusters';
import { LocalNode } from '../../../src-main/local/node/node';
import { findPorts, firstPort } from '../../../src-main/local/process/ports';
import { scenarioEtcds, isLast } from '../../support/etcd/etcd';
import {
  allNodes,
  clusterOf,
  leader,
  LocalFixture,
  nodeOf,
  nodeState,
  plan,
  startedCluster,
} from '../../support/local-clusters';
import { until } from '../../support/until';
import { forTest } from '../../support/for-test';

interface Listed {
  readonly name: string;
  readonly votes: boolean;
}

describe.each(scenarioEtcds())('the members of a local cluster with etcd $version', (etcd) => {
  let fixture: LocalFixture;
  let clusters: LocalClusters;
  let id: string;
  beforeEach(async () => {
    fixture = await forTest(LocalFixture.make(etcd));
    clusters = await fixture.open();
    id = await startedCluster(clusters, plan(3));
    await leader(clusters, id);
  });

  /** As the members themselves list each other. */
  async function listed(): Promise<readonly Listed[]> {
    const text = await fixture.etcdctl(clusterOf(clusters, id), 'member', 'list');
    return text
      .trim()
      .split('\n')
      .map((line) => line.split(', '))
      .map(([, , name = '', , , learner]) => ({ name, votes: learner !== 'true' }))
      .sort((a, b) => a.name.localeCompare(b.name));
  }
  const names = async () => (await listed()).map(({ name }) => name);
  const votes = (node: string) =>
    until(`${node} votes`, async () => (await listed()).some((each) => each.name === node && each.votes));
  const put = (key: string) => fixture.etcdctl(clusterOf(clusters, id), 'put', key, key);

  it('take in a new one, give it a vote once it has caught up, and let it go', async () => {
    await put('before');
    const node = await clusters.addNode(id, true);
    expect(node).toBe('n4');
    await nodeState(clusters, id, 'n4', 'up');
    await votes('n4');
    await until('nothing is left to do', () => nodeOf(clusters, id, 'n4').joins === null);
    const { folder } = nodeOf(clusters, id, 'n4');
    await clusters.moveLeader(id, 'n4');
    await until('n4 leads', async () => (await leader(clusters, id)) === 'n4');
    await clusters.removeNode(id, 'n4');
    expect(await names()).toEqual(['n1', 'n2', 'n3']);
    expect(existsSync(folder)).toBe(false);
    expect(clusterOf(clusters, id).nodes.map(({ name }) => name)).toEqual(['n1', 'n2', 'n3']);
    await put('after');
  });

  it('keep a learner as one until it is promoted, also over a start of the app', async () => {
    await clusters.addNode(id, false);
    await nodeState(clusters, id, 'n4', 'up');
    expect((await listed()).find(({ name }) => name === 'n4')).toEqual({ name: 'n4', votes: false });
    await expect(clusters.addNode(id, true)).rejects.toMatchObject({ code: 'TOO_MANY_LEARNERS' });
    expect(clusterOf(clusters, id).nodes).toHaveLength(4);
    await fixture.close();
    clusters = await fixture.open();
    await clusters.start(id);
    await allNodes(clusters, id, 'up');
    expect((await listed()).find(({ name }) => name === 'n4')).toEqual({ name: 'n4', votes: false });
    clusters.promoteNode(id, 'n4');
    await votes('n4');
  });

  if (isLast(etcd))
    it('give a vote to one that is replaced while it waits for its vote', async () => {
      await clusters.addNode(id, false);
      await nodeState(clusters, id, 'n4', 'up');
      await clusters.killNode(id, 'n4');
      clusters.promoteNode(id, 'n4');
      await clusters.replaceNode(id, 'n4');
      await votes('n4');
    });

  it('replace one as a voter whose last answer was that of a learner', async () => {
    const node = await clusters.addNode(id, false);
    await until('it has joined', () => nodeOf(clusters, id, node).joins === null);
    const row = () => clusters.observer(id).state.value.rows.find(({ name }) => name === node);
    const member = await until(
      'it answers as a learner',
      () => row()?.status?.isLearner === true && row()?.status?.memberId,
    );
    await clusters.killNode(id, node);
    await until('it is promoted', () =>
      fixture.etcdctl(clusterOf(clusters, id), 'member', 'promote', member),
    );
    await clusters.replaceNode(id, node);
    expect(row()?.status?.memberId).not.toBe(member);
    await votes(node);
  });

  it('replace one that was killed, and refuse to lose another', async () => {
    await put('kept');
    await clusters.killNode(id, 'n2');
    await expect(clusters.removeNode(id, 'n3')).rejects.toMatchObject({
      code: 'QUORUM_NEEDS_NODE',
      data: { node: 'n3', left: 1, needed: 2 },
    });
    await expect(clusters.addNode(id, true)).rejects.toMatchObject({ code: 'MEMBERS_NOT_CONNECTED' });
    expect(await names()).toEqual(['n1', 'n2', 'n3']);
    await clusters.replaceNode(id, 'n2');
    await nodeState(clusters, id, 'n2', 'up');
    await votes('n2');
    const own = { ...clusterOf(clusters, id), nodes: [nodeOf(clusters, id, 'n2')] };
    expect(await fixture.etcdctl(own, 'get', 'kept', '--consistency=s', '--print-value-only')).toBe('kept\n');
  });

  it('replace one that was killed while another is about to serve', async () => {
    const led = await leader(clusters, id);
    const [dead = '', late = ''] = ['n1', 'n2', 'n3'].filter((name) => name !== led);
    await clusters.killNode(id, dead);
    // After an election, one node is seen to serve a moment before the next.
    const serves = vi.spyOn(LocalNode.prototype, 'serves', 'get').mockImplementation(function (
      this: LocalNode,
    ) {
      return this.lives && this.name !== late;
    });
    setTimeout(() => serves.mockRestore(), 1000);
    await clusters.replaceNode(id, dead);
    await votes(dead);
  });

  it('cannot change while one that was added elsewhere is away, and the refusal names it', async () => {
    // With two that are up and one that is not, a fourth could cost the quorum.
    await clusters.removeNode(id, 'n3');
    const url = 'http://127.0.0.1:1';
    const add = ['member', 'add', 'n9', `--peer-urls=${url}`];
    // etcd takes in nobody before its members have been connected for 5 s.
    const added = await until('it is added', () =>
      fixture.etcdctl(clusterOf(clusters, id), ...add).catch(() => null),
    );
    const member = /Member\s+(\w+) added/.exec(added)?.[1] ?? '';
    const refused = { code: 'MEMBER_ELSEWHERE_AWAY', data: { member, url } };
    await expect(clusters.addNode(id, true)).rejects.toMatchObject(refused);
    await fixture.etcdctl(clusterOf(clusters, id), 'member', 'remove', member);
    expect(await clusters.addNode(id, true)).toBe('n3');
  });

  it('come back from one of them when the others are lost for good', async () => {
    await put('kept');
    await clusters.killNode(id, 'n1');
    await clusters.killNode(id, 'n3');
    for (const name of ['n1', 'n3'])
      await rm(join(nodeOf(clusters, id, name).folder, 'data'), { recursive: true });
    await expect(clusters.recoverFrom(id, 'n1')).rejects.toMatchObject({ code: 'NODE_DATA_GONE' });
    await clusters.recoverFrom(id, 'n2');
    await allNodes(clusters, id, 'up');
    expect(await listed()).toEqual(['n1', 'n2', 'n3'].map((name) => ({ name, votes: true })));
    expect(await fixture.etcdctl(clusterOf(clusters, id), 'get', 'kept', '--print-value-only')).toBe(
      'kept\n',
    );
    await clusters.stopNode(id, 'n2');
    await leader(clusters, id, 'n2');
  });

  it('go on when one gets other ports, and all of them know where it is', async () => {
    const taken = nodeOf(clusters, id, 'n3').clientPort;
    const reserved = new Map(
      Array.from({ length: 6 }, (_, n) => [nodeOf(clusters, id, 'n1').clientPort + n, id]),
    );
    const port = await findPorts(firstPort(), { count: 2, reserved });
    await expect(clusters.moveNode(id, 'n2', taken)).rejects.toMatchObject({ code: 'PORT_TAKEN' });
    await clusters.moveNode(id, 'n2', port);
    await nodeState(clusters, id, 'n2', 'up');
    const url = `http://127.0.0.1:${port + 1}`;
    await until('n3 knows the new address', async () => {
      const own = { ...clusterOf(clusters, id), nodes: [nodeOf(clusters, id, 'n3')] };
      return (await fixture.etcdctl(own, 'member', 'list')).includes(url);
    });
    // With one of the others gone, its vote is needed.
    await clusters.stopNode(id, 'n1');
    await leader(clusters, id, 'n1');
    for (const node of ['n3', 'n2']) await nodeState(clusters, id, node, 'up');
    await clusters.moveLeader(id, 'n2');
    await until('n2 leads', async () => (await leader(clusters, id)) === 'n2');
    await put('after');
    await clusters.startNode(id, 'n1');
    await allNodes(clusters, id, 'up');
  });

  it('hand over several times in a row', async () => {
    for (const node of ['n1', 'n2', 'n3', 'n1', 'n3', 'n2']) {
      await clusters.moveLeader(id, node);
      const { rows, leader: known } = clusters.observer(id).state.value;
      expect(known?.name).toBe(node);
      expect(rows.map(({ status }) => status?.leader)).toEqual(rows.map(() => known?.memberId));
    }
    expect(await leader(clusters, id)).toBe('n2');
  });

  it('cannot hand over without a leader, and do not say that a running node has no process', async () => {
    for (const node of ['n1', 'n2']) await clusters.killNode(id, node);
    await until('n3 has no leader', () => nodeOf(clusters, id, 'n3').state.kind !== 'up');
    await expect(clusters.moveLeader(id, 'n3')).rejects.toMatchObject({ code: 'NO_LEADER' });
    await expect(clusters.moveLeader(id, 'n1')).rejects.toMatchObject({ code: 'NODE_NOT_RUNNING' });
  });

  it('replace one that was down when it got other ports', async () => {
    await clusters.killNode(id, 'n2');
    await leader(clusters, id, 'n2');
    for (const node of ['n1', 'n3']) await nodeState(clusters, id, node, 'up');
    await clusters.moveNode(id, 'n2', nodeOf(clusters, id, 'n3').clientPort + 2);
    await clusters.replaceNode(id, 'n2');
    await votes('n2');
    expect(await names()).toEqual(['n1', 'n2', 'n3']);
  });

  it('get other ports one at a time, or they would never find each other again', async () => {
    await clusters.stop(id);
    const { clientPort } = nodeOf(clusters, id, 'n1');
    const move = (node: string, offset: number) => clusters.moveNode(id, node, clientPort + offset);
    await move('n1', 6);
    await expect(move('n2', 8)).rejects.toMatchObject({ code: 'NODE_STILL_MOVING', data: { node: 'n1' } });
    await move('n1', 0);
    await move('n2', 8);
    await clusters.start(id);
    await until('the members know where n2 is', () =>
      move('n3', 6).then(
        () => true,
        () => false,
      ),
    );
    await allNodes(clusters, id, 'up');
  });

  it('survive a disk that fails, and take the node back when it works', async () => {
    const told = new Set<string>();
    const telling = clusters.state.onChange(() => {
      for (const { name, diskFails } of clusterOf(clusters, id).nodes) if (diskFails) told.add(name);
    });
    await clusters.onData(id, 'n2', 'failDisk');
    await telling.dispose();
    expect([...told]).toEqual(['n2']);
    await until('the cluster acknowledges a write', () =>
      put('after').then(
        () => true,
        () => false,
      ),
    );
    const { reason } = await nodeState(clusters, id, 'n2', 'exited');
    expect(reason).toEqual({ trouble: 'disk-failed', detail: '' });
    await clusters.startNode(id, 'n2');
    await nodeState(clusters, id, 'n2', 'up');
    expect(nodeOf(clusters, id, 'n2').diskFails).toBeUndefined();
    const own = { ...clusterOf(clusters, id), nodes: [nodeOf(clusters, id, 'n2')] };
    await until(
      'n2 has the write',
      async () =>
        (await fixture.etcdctl(own, 'get', 'after', '--consistency=s', '--print-value-only')) === 'after\n',
    );
  });

  it('survive the loss of the data of one, and an older copy in its place', async () => {
    // One that leads would lose that by the restart, and then get what it lacks without a word.
    const node = (await leader(clusters, id)) === 'n3' ? 'n2' : 'n3';
    await put('first');
    await clusters.onData(id, node, 'keepCopy');
    expect(nodeOf(clusters, id, node).state.kind).not.toBe('paused');
    for (let n = 0; n < 5; n++) await put(`later-${n}`);
    const revision = () =>
      clusters.observer(id).state.value.rows.find(({ name }) => name === node)?.status?.revision;
    await until('the node has reported all writes', () => revision() === '7');
    await clusters.onData(id, node, 'useCopy');
    expect(revision()).not.toBe('7');
    const { reason } = await nodeState(clusters, id, node, 'exited');
    expect(reason?.trouble).toBe('data-older');
    await clusters.replaceNode(id, node);
    await votes(node);
    await clusters.onData(id, node, 'lose');
    await expect(clusters.startNode(id, node)).rejects.toMatchObject({ code: 'NODE_DATA_GONE' });
    await clusters.replaceNode(id, node);
    await votes(node);
    const own = { ...clusterOf(clusters, id), nodes: [nodeOf(clusters, id, node)] };
    expect(await fixture.etcdctl(own, 'get', 'later-4', '--consistency=s', '--print-value-only')).toBe(
      'later-4\n',
    );
  });
});
