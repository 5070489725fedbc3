import { votersOf } from '@shared/contract/members';
import { expect, it } from 'vitest';
import { etcdFolders, isLast } from '../../support/etcd/etcd';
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

let fixture: LocalFixture;

/** Each change of the members waits until they have been connected for 5 s. */
const WITHIN_MS = 180_000;

it.each(etcdFolders().filter(isLast))(
  'five nodes outlive a failed disk, lost data, other ports, one more, and the loss of three; etcd $version',
  { timeout: WITHIN_MS },
  async (etcd) => {
    fixture = await forTest(LocalFixture.make(etcd));
    const clusters = await fixture.open();
    const id = await startedCluster(clusters, plan(5));
    await leader(clusters, id);
    // What is lost may have been the leader: until there is another one, writes fail.
    const put = (key: string) =>
      until(`${key} is acknowledged`, () =>
        fixture.etcdctl(clusterOf(clusters, id), 'put', key, 'acknowledged').then(
          () => true,
          () => false,
        ),
      );
    const vote = (count: number) =>
      until(`${count} vote`, () => votersOf(clusters.observer(id).state.value)?.length === count);

    await clusters.onData(id, 'n5', 'failDisk');
    await put('k1');
    await nodeState(clusters, id, 'n5', 'exited');
    await clusters.onData(id, 'n4', 'lose');
    await put('k2');
    await clusters.startNode(id, 'n5');
    for (const node of ['n1', 'n2', 'n3', 'n5']) await nodeState(clusters, id, node, 'up');
    await clusters.replaceNode(id, 'n4');
    await allNodes(clusters, id, 'up');
    await until('n4 votes', () => nodeOf(clusters, id, 'n4').joins === null);

    await clusters.moveNode(id, 'n3', nodeOf(clusters, id, 'n5').clientPort + 2);
    await allNodes(clusters, id, 'up');
    await clusters.addNode(id, true);
    await vote(6);
    await clusters.removeNode(id, 'n6');
    await vote(5);

    for (const node of ['n1', 'n2', 'n3']) await clusters.onData(id, node, 'lose');
    await clusters.recoverFrom(id, 'n4');
    await allNodes(clusters, id, 'up');
    await vote(5);
    const keys = await fixture.etcdctl(clusterOf(clusters, id), 'get', '--prefix', 'k', '--keys-only');
    expect(keys.split('\n').filter(Boolean)).toEqual(['k1', 'k2']);
  },
);

it.each(etcdFolders().filter(isLast))(
  'five nodes outlive a moved leader, a throttled link and an older copy; etcd $version',
  { timeout: WITHIN_MS },
  async (etcd) => {
    fixture = await forTest(LocalFixture.make(etcd));
    const clusters = await fixture.open();
    const id = await startedCluster(clusters, plan(5));
    await clusters.onData(id, 'n5', 'keepCopy');
    const first = await leader(clusters, id);
    const next = first === 'n1' ? 'n2' : 'n1';
    await clusters.moveLeader(id, next);
    expect(await leader(clusters, id, first)).toBe(next);

    const at = (node: string, ...args: string[]) =>
      fixture.etcdctl({ ...clusterOf(clusters, id), nodes: [nodeOf(clusters, id, node)] }, ...args);
    const trouble = { kind: 'slow', delayMs: 0, jitterMs: 10, bytesPerSecond: 2000 } as const;
    await clusters.disturb(id, { kind: 'link', from: next, to: 'n5', bothWays: false, trouble });
    const value = 'v'.repeat(100_000);
    await at(next, 'put', 'large', value);
    const { state } = clusters.observer(id);
    await clusters.observer(id).refresh();
    expect(state.value.rows.find(({ name }) => name === 'n5')?.status?.revision).toBe('1');
    await clusters.heal(id, null);
    await until('n5 has it', async () => (await at('n5', 'get', 'large')).includes(value));

    await clusters.onData(id, 'n5', 'useCopy');
    await nodeState(clusters, id, 'n5', 'exited');
    await clusters.replaceNode(id, 'n5');
    await allNodes(clusters, id, 'up');
    await until('n5 has it again', async () => (await at('n5', 'get', 'large')).includes(value));
  },
);
