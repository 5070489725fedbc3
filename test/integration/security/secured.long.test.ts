import { rm } from 'node:fs/promises';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { getKey } from '../../../src-main/etcd/calls/kv';
import type { LocalClusters } from '../../../src-main/local/local-clusters';
import { clusterOf, leader, LocalFixture, nodeOf, nodeState, plan } from '../../support/local-clusters';
import { engineClient, settled, terminalOf } from '../../support/secured-clusters';
import { until } from '../../support/until';

const key = Buffer.from('a');
const LIMIT = 180_000;
let fixture: LocalFixture;
beforeEach(async () => void (fixture = await LocalFixture.make()));
afterEach(() => fixture.dispose());

const rowOf = (clusters: LocalClusters, id: string, node: string) =>
  clusters.observer(id).state.value.rows.find(({ name }) => name === node);

async function saveSnapshot(clusters: LocalClusters, id: string): Promise<string> {
  const file = join(fixture.folder, `.${id}.db`);
  const etcdctl = terminalOf(fixture, clusters, id, 'ETCDCTL_ENDPOINTS');
  await etcdctl(`--endpoints=${nodeOf(clusters, id, 'n1').clientUrl}`, 'snapshot', 'save', file);
  return file;
}

describe.each(['password', 'tls', 'mutual-tls'] as const)('a cluster with the security %s', (security) => {
  async function started(size: number) {
    const clusters = await fixture.open();
    const id = await clusters.create(plan(size, { security }));
    await settled(clusters, id);
    await terminalOf(fixture, clusters, id)('put', 'a', 'kept');
    return { clusters, id };
  }

  it(
    'shows each node through faults, and is taken over by the next engine',
    async () => {
      const { clusters, id } = await started(3);
      const first = await leader(clusters, id);
      await clusters.disturb(id, { kind: 'cut-off', node: first });
      const second = await leader(clusters, id, first);
      // Its restart brings a new sign-in, which the node that is cut off never hears of.
      await clusters.restartNode(id, second);
      await nodeState(clusters, id, second, 'up');
      await clusters.observer(id).refresh();
      await until(
        'it tells that it has no leader',
        () => rowOf(clusters, id, first)?.status?.leader === null,
      );
      expect(rowOf(clusters, id, first)?.failure).toBeNull();
      await clusters.heal(id, null);
      await settled(clusters, id);

      await clusters.leave();
      const next = await fixture.open();
      expect(next.state.value.unreadable).toEqual([]);
      await settled(next, id);
      expect(clusterOf(next, id).nodes.some(({ isUnprotected }) => isUnprotected)).toBe(false);
      const killed = await leader(next, id);
      await next.killNode(id, killed);
      await leader(next, id, killed);
      expect(await getKey(engineClient(next, id), key)).toBeTruthy();
      await next.stop(id);
      await next.start(id);
      await settled(next, id);
    },
    LIMIT,
  );

  it(
    'adds a learner, promotes it, moves the leader and a port, and removes a node',
    async () => {
      const { clusters, id } = await started(1);
      await clusters.addNode(id, false);
      await settled(clusters, id);
      await clusters.restartNode(id, 'n2');
      await settled(clusters, id);
      expect(rowOf(clusters, id, 'n2')?.status?.isLearner).toBe(true);
      clusters.promoteNode(id, 'n2');
      await settled(clusters, id);
      await clusters.addNode(id, true);
      await settled(clusters, id);
      await clusters.moveLeader(id, 'n2');
      expect(await leader(clusters, id, 'n1')).toBe('n2');
      await clusters.moveNode(id, 'n3', (await clusters.suggest(1)).firstPort ?? 0);
      await until('the members know the port', () => nodeOf(clusters, id, 'n3').movedFrom === undefined);
      await settled(clusters, id);
      await clusters.removeNode(id, 'n1');
      await settled(clusters, id);
      expect(await terminalOf(fixture, clusters, id)('get', 'a')).toContain('kept');
    },
    LIMIT,
  );

  it(
    'is restored and recovered with all its nodes, and keeps its client',
    async () => {
      const { clusters, id } = await started(2);
      const client = engineClient(clusters, id);
      await getKey(client, key);
      await clusters.restore(id, await saveSnapshot(clusters, id));
      await settled(clusters, id);
      await expect(clusters.recoverFrom(id, 'n1')).rejects.toMatchObject({ code: 'RECOVERY_NOT_NEEDED' });
      await clusters.killNode(id, 'n2');
      await clusters.recoverFrom(id, 'n1');
      await settled(clusters, id);
      expect(await getKey(client, key)).toBeTruthy();
    },
    LIMIT,
  );
});

it(
  'a cluster with a password keeps it after a snapshot without one, and asks for that of another snapshot',
  async () => {
    const clusters = await fixture.open();
    const open = await clusters.create(plan(1, { name: 'open' }));
    const id = await clusters.create(plan(2, { security: 'password' }));
    await Promise.all([settled(clusters, open), settled(clusters, id)]);
    const { value: user } = clusters.protection(id).user;
    await terminalOf(fixture, clusters, open)('user', 'add', 'root:other');
    await clusters.restore(id, await saveSnapshot(clusters, open));
    await settled(clusters, id);
    expect(clusters.protection(id).user.value).toEqual(user);
    const stranger = terminalOf(fixture, clusters, id, 'ETCDCTL_USER', 'ETCDCTL_PASSWORD');
    await expect(stranger('get', 'a')).rejects.toThrow('user name is empty');

    const other = { name: 'root', password: 'other' };
    await terminalOf(fixture, clusters, open)('auth', 'enable');
    await clusters.protection(open).signIn(other);
    const restoring = clusters.restore(id, await saveSnapshot(clusters, open));
    await expect(restoring).rejects.toMatchObject({ code: 'RECOVERED_ALONE' });
    expect(clusterOf(clusters, id).user).toBeNull();
    await clusters.protection(id).signIn(other);
    await clusters.start(id);
    await settled(clusters, id);
  },
  LIMIT,
);

it(
  'the next engine turns authentication on, if the first one ended before the nodes served',
  async () => {
    const clusters = await fixture.open();
    const id = await clusters.create(plan(3, { security: 'password' }));
    await clusters.leave();
    const next = await fixture.open();
    await settled(next, id);
    const stranger = terminalOf(fixture, next, id, 'ETCDCTL_USER', 'ETCDCTL_PASSWORD');
    await expect(stranger('get', 'a')).rejects.toThrow('user name is empty');
  },
  LIMIT,
);

it(
  'a start makes certificates that were deleted anew, and a copy of the cluster gets its own',
  async () => {
    const clusters = await fixture.open();
    const id = await clusters.create(plan(1, { security: 'mutual-tls' }));
    await settled(clusters, id);
    await clusters.stop(id);
    await rm(join(clusterOf(clusters, id).folder, 'tls'), { recursive: true });
    await clusters.start(id);
    await settled(clusters, id);

    const etcdctl = terminalOf(fixture, clusters, id);
    await etcdctl('user', 'add', 'root:secret');
    await etcdctl('auth', 'enable');
    await getKey(engineClient(clusters, id), key);

    const copy = await clusters.duplicate(id, 'copy');
    await settled(clusters, copy);
    expect(clusterOf(clusters, copy).tls?.key).toContain(copy);
  },
  LIMIT,
);
