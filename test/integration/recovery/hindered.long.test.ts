import { once } from 'node:events';
import { readdir, writeFile } from 'node:fs/promises';
import { createServer } from 'node:net';
import { join } from 'node:path';
import { beforeEach, describe, expect, it, onTestFinished } from 'vitest';
import type { LocalClusters } from '../../../src-main/local/local-clusters';
import { findPorts } from '../../../src-main/local/process/ports';
import { etcdFolders, isLast } from '../../support/etcd/etcd';
import { etcdctlAt } from '../../support/etcd/etcdctl';
import {
  allNodes,
  clusterOf,
  LocalFixture,
  nodeOf,
  nodeState,
  pidOf,
  plan,
  startedCluster,
} from '../../support/local-clusters';
import { until } from '../../support/until';
import { forTest } from '../../support/for-test';

describe.each(etcdFolders().filter(isLast))('a hindered recovery, with etcd $version', (etcd) => {
  let fixture: LocalFixture;
  let clusters: LocalClusters;
  let id: string;
  beforeEach(async () => {
    fixture = await forTest(LocalFixture.make(etcd));
    clusters = await fixture.open();
    id = await startedCluster(clusters, plan(3));
    await clusters.stop(id);
  });

  async function takePortOf(node: string): Promise<number> {
    const { clientPort } = nodeOf(clusters, id, node);
    const holder = createServer((socket) => socket.destroy()).listen(clientPort, '127.0.0.1');
    onTestFinished(() => void holder.close());
    await once(holder, 'listening');
    return clientPort;
  }

  it('names the port of its first node before it stops another', async () => {
    const port = await takePortOf('n1');
    await clusters.startNode(id, 'n2');
    await expect(clusters.recoverFrom(id, 'n1')).rejects.toMatchObject({
      value: { code: 'NODE_PORT_TAKEN', data: { node: 'n1', port } },
    });
    expect(nodeOf(clusters, id, 'n2').state).toHaveProperty('pid');
    expect(clusterOf(clusters, id).recoveryUndone).toBe(false);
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

  it('lets all nodes that could not join move to other ports', async () => {
    await takePortOf('n2');
    await expect(clusters.recoverFrom(id, 'n1')).rejects.toMatchObject({ code: 'RECOVERED_IN_PART' });
    await clusters.stop(id);
    const port = await findPorts(nodeOf(clusters, id, 'n3').peerPort + 1, { count: 4, reserved: new Map() });
    await clusters.moveNode(id, 'n2', port);
    await clusters.moveNode(id, 'n3', port + 2);
    await clusters.start(id);
    await allNodes(clusters, id, 'up');
  });

  it('is still reported as undone after a restart of the app', async () => {
    const log = join(nodeOf(clusters, id, 'n1').folder, 'data', 'member', 'wal');
    for (const name of await readdir(log)) await writeFile(join(log, name), 'x'.repeat(4096));
    await expect(clusters.recoverFrom(id, 'n1')).rejects.toMatchObject({ code: 'RECOVERY_UNDONE' });
    await fixture.close();
    expect(clusterOf(await fixture.open(), id).recoveryUndone).toBe(true);
  });

  it('ends when its first node dies while another one joins, and the cluster can be started', async () => {
    const recovered = clusters.recoverFrom(id, 'n1').catch((error: unknown) => error);
    await until('n2 has a process', () => 'pid' in nodeOf(clusters, id, 'n2').state, { everyMs: 5 });
    await clusters.killNode(id, 'n1');
    const failure = await recovered;
    expect(failure).toHaveProperty('code', 'RECOVERED_IN_PART');
    expect(failure).toHaveProperty('cause.code', 'NODE_NOT_JOINED');
    await clusters.start(id);
    await allNodes(clusters, id, 'up');
  });

  it('ends at a stop while a node joins, as does the next start, and the start after that finishes it', async () => {
    async function stopWhileJoining(): Promise<void> {
      await until('n2 has a process', () => pidOf(nodeOf(clusters, id, 'n2')) > 0, { everyMs: 5 });
      process.kill(pidOf(nodeOf(clusters, id, 'n2')), 'SIGSTOP');
      expect(nodeOf(clusters, id, 'n3')).toMatchObject({ busy: true, awaitsData: true });
      await clusters.stop(id);
      expect(await fixture.processes()).toEqual([]);
      expect(nodeOf(clusters, id, 'n3')).toMatchObject({ joins: 'voter', state: { kind: 'stopped' } });
    }
    const recovered = clusters.recoverFrom(id, 'n1').catch((error: unknown) => error);
    await stopWhileJoining();
    expect(await recovered).toHaveProperty('code', 'RECOVERY_STOPPED');
    await expect(clusters.recoverFrom(id, 'n3')).rejects.toMatchObject({ code: 'NODE_NO_DATA_YET' });
    await Promise.all([clusters.start(id), stopWhileJoining()]);
    await clusters.start(id);
    await allNodes(clusters, id, 'up');
    expect(clusterOf(clusters, id).nodes.map(({ joins }) => joins)).toEqual([null, null, null]);
  });

  it('never shows its new leader with the members of the old cluster', async () => {
    await clusters.start(id);
    await until('the members are listed', () => clusters.observer(id).state.value.list?.length === 3);
    await clusters.stop(id);
    await takePortOf('n2');
    await takePortOf('n3');
    const { state } = clusters.observer(id);
    const sizes = new Set<number>();
    state.onChange(() => state.value.leader && sizes.add(state.value.list?.length ?? 1));
    await expect(clusters.recoverFrom(id, 'n1')).rejects.toMatchObject({ code: 'RECOVERED_IN_PART' });
    expect([...sizes]).toEqual([1]);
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
