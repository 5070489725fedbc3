import { statSync } from 'node:fs';
import { cp, mkdir, readFile, rename, rm, symlink, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { beforeEach, describe, expect, it } from 'vitest';
import { findPorts, portIsFree } from '../../../src-main/local/process/ports';
import type { ClusterRecord } from '../../../src-main/local/record/record';
import { etcdFolders } from '../../support/etcd/etcd';
import {
  allNodes,
  clusterOf,
  LocalFixture,
  nodeOf,
  pidOf,
  plan,
  startedCluster,
} from '../../support/local-clusters';
import { forTest } from '../../support/for-test';

describe.each(etcdFolders().slice(-1))('the record of a cluster', (etcd) => {
  let fixture: LocalFixture;
  beforeEach(async () => {
    fixture = await forTest(LocalFixture.make(etcd));
  });

  async function reopenWith(id: string, change: (record: ClusterRecord) => Partial<ClusterRecord>) {
    const file = join(fixture.folder, id, 'cluster.json');
    const record = JSON.parse(await readFile(file, 'utf8')) as ClusterRecord;
    await writeFile(file, JSON.stringify({ ...record, ...change(record) }));
    return fixture.open();
  }

  it('from the middle of a restore, with a node that has left since, starts the cluster as it is', async () => {
    const first = await fixture.open();
    const id = await startedCluster(first, plan(4));
    await fixture.etcdctl(clusterOf(first, id), 'put', 'kept', 'value');
    await fixture.close();
    const aside = '20270101000000';
    for (const name of ['n1', 'n2']) await mkdir(join(fixture.folder, id, name, `data-${aside}`));
    const second = await reopenWith(id, ({ nodes }) => ({
      aside,
      nodes: [
        ...nodes.map((node, at) => (at === 0 ? node : { ...node, joins: 'voter' as const })),
        { name: 'n5', clientPort: 1, peerPort: 2, fate: { kind: 'stopped' }, logOffset: 0, hasData: true },
      ],
    }));
    expect(nodeOf(second, id, 'n5').isRemoved).toBe(true);
    await second.start(id);
    expect(await fixture.etcdctl(clusterOf(second, id), 'get', 'kept', '--print-value-only')).toBe('value\n');
  });

  it('from an older copy is corrected by its nodes, running or not, so none is left behind', async () => {
    const first = await fixture.open();
    const id = await startedCluster(first, plan(1));
    const file = join(fixture.folder, id, 'cluster.json');
    const older = await readFile(file);
    await first.setKeepRunning(id, true);
    await allNodes(first, id, 'up');
    const port = await findPorts(nodeOf(first, id, 'n1').peerPort + 1, { count: 2, reserved: new Map() });
    await first.moveNode(id, 'n1', port);
    await allNodes(first, id, 'up');
    await first.addNode(id, false);
    await allNodes(first, id, 'up');
    const ports = clusterOf(first, id).nodes.map(({ clientPort }) => clientPort);
    await fixture.close();
    await writeFile(file, older);

    const second = await fixture.open();
    expect(clusterOf(second, id).nodes.map(({ clientPort }) => clientPort)).toEqual(ports);
    await allNodes(second, id, 'up');
    await fixture.close();
    for (const each of ports) expect(await portIsFree(each)).toBe(true);

    await writeFile(file, older);
    expect(nodeOf(await fixture.open(), id, 'n2').clientPort).toBe(ports[1]);
  });

  it('with outdated ports, an outdated name or an outdated etcd still finds its nodes', async () => {
    const first = await fixture.open();
    const id = await startedCluster(first, plan(2));
    const ports = clusterOf(first, id).nodes.map(({ peerPort }) => peerPort);
    await fixture.close();

    const second = await reopenWith(id, ({ nodes }) => ({
      keepRunning: true,
      nodes: nodes.map((node, at) => ({ ...node, clientPort: 2 * at + 1, peerPort: 2 * at + 2 })),
    }));
    expect(clusterOf(second, id).nodes.map(({ peerPort }) => peerPort)).toEqual(ports);
    await second.start(id);
    await allNodes(second, id, 'up');
    await fixture.close();

    const third = await reopenWith(id, (old) => ({
      etcd: { ...old.etcd, path: '/old', executable: '/old' },
      nodes: old.nodes.map((node) => (node.name === 'n2' ? { ...node, name: 'n7' } : node)),
    }));
    expect(clusterOf(third, id).nodes.map(({ name }) => name)).toEqual(['n1', 'n2']);
    await allNodes(third, id, 'up');
    await third.stop(id);
    for (const each of ports) expect(await portIsFree(each)).toBe(true);
  });

  it('that was copied starts no node while the original runs', async () => {
    const first = await fixture.open();
    const id = await startedCluster(first, plan(2));
    await fixture.close();
    const other = await forTest(LocalFixture.make(etcd));
    await cp(fixture.folder, other.folder, { recursive: true, filter: (path) => !statSync(path).isSocket() });
    const original = await fixture.open();
    await original.startNode(id, 'n1');
    const copy = await other.open();
    await expect(copy.startNode(id, 'n2')).rejects.toMatchObject({ code: 'CLUSTER_COPY_RUNS' });
    await original.stop(id);
    await copy.start(id);
    await allNodes(copy, id, 'up');
  });

  it('that lacks a member never gives its ports to a node', async () => {
    const clusters = await fixture.open();
    const id = await startedCluster(clusters, plan(1));
    const port = await findPorts(nodeOf(clusters, id, 'n1').peerPort + 1, { count: 2, reserved: new Map() });
    const url = `--peer-urls=http://127.0.0.1:${port + 1}`;
    await fixture.etcdctl(clusterOf(clusters, id), 'member', 'add', 'other', '--learner', url);
    await expect(clusters.moveNode(id, 'n1', port)).rejects.toMatchObject({ code: 'PORT_TAKEN' });
    await expect(clusters.addNode(id, false)).rejects.toMatchObject({ code: 'TOO_MANY_LEARNERS' });
  });

  it('that lacks a node never gives its data to a new one', async () => {
    const clusters = await fixture.open();
    const id = await startedCluster(clusters, plan(1));
    await mkdir(join(fixture.folder, id, 'n2/data/member'), { recursive: true });
    expect(await clusters.addNode(id, false)).toBe('n3');
  });

  it.runIf(process.platform === 'linux')(
    'that moves while its node runs is not deleted, and finds the node through a link to all clusters',
    async () => {
      const first = await fixture.open();
      const id = await startedCluster(first, plan(1));
      await first.setKeepRunning(id, true);
      await allNodes(first, id, 'up');
      const pid = pidOf(nodeOf(first, id, 'n1'));
      await fixture.close();
      const moved = await forTest(LocalFixture.make(etcd));
      await rename(join(fixture.folder, id), join(moved.folder, id));
      const second = await moved.open();
      await expect(second.remove(id, 'local')).rejects.toMatchObject({
        code: 'NODE_DATA_IN_USE',
        data: { pid },
      });
      await moved.close();

      await symlink(join(moved.folder, id), join(fixture.folder, id));
      expect(nodeOf(await moved.open(), id, 'n1').state.kind).toBe('exited');
      await moved.close();

      await rm(fixture.folder, { recursive: true });
      await symlink(moved.folder, fixture.folder);
      const third = await moved.open();
      expect(pidOf(nodeOf(third, id, 'n1'))).toBe(pid);
      await third.remove(id, 'local');
    },
  );
});
