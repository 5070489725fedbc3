import { statSync } from 'node:fs';
import { cp, mkdir, readFile, rename, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { beforeEach, describe, expect, it } from 'vitest';
import type { LocalClusters } from '../../../src-main/local/local-clusters';
import { findPorts } from '../../../src-main/local/process/ports';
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
import { TcpProxy } from '../../support/tcp-proxy';
import { until } from '../../support/until';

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

  /** Expects the only cluster to be refused because of `node`. */
  function expectRefusal({ state }: LocalClusters, node: string): void {
    expect(state.value).toMatchObject({
      clusters: [],
      unreadable: [{ problem: { kind: 'outdated', node } }],
    });
  }

  it('that is older than its nodes is refused and left as it is, until the right one is back', async () => {
    const first = await fixture.open();
    const id = await startedCluster(first, plan(2));
    await fixture.etcdctl(clusterOf(first, id), 'put', 'kept', 'value');
    await fixture.close();
    const file = join(fixture.folder, id, 'cluster.json');
    const right = await readFile(file);
    const aside = '20270101000000';
    for (const name of ['n1', 'n2']) await mkdir(join(fixture.folder, id, name, `data-${aside}`));
    const changes: readonly [node: string, change: (record: ClusterRecord) => Partial<ClusterRecord>][] = [
      ['n2', ({ nodes }) => ({ nodes: nodes.slice(0, 1) })],
      ['n1', ({ nodes }) => ({ nodes: nodes.map((node, at) => ({ ...node, peerPort: at + 1 })) })],
      ['n1', () => ({ aside })],
    ];
    for (const [node, change] of changes) {
      const clusters = await reopenWith(id, change);
      const outdated = await readFile(file);
      expectRefusal(clusters, node);
      expect(await clusters.reload()).toBe(1);
      await fixture.close();
      expect(await readFile(file)).toEqual(outdated);
      await writeFile(file, right);
    }

    const last = await fixture.open();
    await last.start(id);
    await allNodes(last, id, 'up');
    expect(await fixture.etcdctl(clusterOf(last, id), 'get', 'kept', '--print-value-only')).toBe('value\n');
  });

  it('fits nodes whose peer URLs were all changed with etcdctl', async () => {
    const first = await fixture.open();
    const id = await startedCluster(first, plan(2));
    const listed = await until('the members are listed', () => first.observer(id).state.value.list);
    const urls: string[] = [];
    for (const { memberId, node } of listed) {
      const proxy = await forTest(TcpProxy.open(nodeOf(first, id, node ?? '').peerPort));
      await fixture.etcdctl(clusterOf(first, id), 'member', 'update', memberId, `--peer-urls=${proxy.url}`);
      urls.push(proxy.url);
    }
    await fixture.close();
    const second = await fixture.open();
    await second.start(id);
    await allNodes(second, id, 'up');
    const members = await fixture.etcdctl(clusterOf(second, id), 'member', 'list');
    expect(urls.filter((url) => members.includes(url))).toHaveLength(2);
  });

  /** A single node that runs while no app does. */
  async function leftRunning(): Promise<{ id: string; pid: number }> {
    const clusters = await fixture.open();
    const id = await startedCluster(clusters, plan(1));
    await clusters.setKeepRunning(id, true);
    await allNodes(clusters, id, 'up');
    const pid = pidOf(nodeOf(clusters, id, 'n1'));
    await fixture.close();
    return { id, pid };
  }

  it('with other ports than its running node is refused, until that node is stopped', async () => {
    const { id, pid } = await leftRunning();
    const clusters = await reopenWith(id, ({ nodes }) => ({
      nodes: nodes.map((node) => ({ ...node, clientPort: 1 })),
    }));
    expectRefusal(clusters, 'n1');
    expect(clusters.state.value.unreadable[0]?.nodes).toEqual([{ name: 'n1', pid }]);
    await clusters.stopUnreadable(join(fixture.folder, id));
    expect(await clusters.reload()).toBe(0);
    expect(nodeOf(clusters, id, 'n1').clientPort).toBe(1);
  });

  it('finds a node that runs the etcd from before an update of the system', async () => {
    const { id, pid } = await leftRunning();
    const clusters = await reopenWith(id, (old) => ({
      etcd: { ...old.etcd, path: '/new', executable: '/new' },
    }));
    expect(pidOf(nodeOf(clusters, id, 'n1'))).toBe(pid);
    await clusters.stop(id);
  });

  it('with a node whose removal was cut short starts the others, and then shows it as removed', async () => {
    const first = await fixture.open();
    const id = await startedCluster(first, plan(1));
    await fixture.close();
    const gone = { name: 'n2', clientPort: 1, peerPort: 2, logOffset: 0, hasData: true } as const;
    const second = await reopenWith(id, ({ nodes }) => ({
      nodes: [...nodes, { ...gone, fate: { kind: 'stopped' } }],
    }));
    await expect(second.start(id)).rejects.toMatchObject({ data: { node: 'n2' } });
    await until('n2 counts as removed', () => nodeOf(second, id, 'n2').isRemoved);
    await second.removeNode(id, 'n2');
    await allNodes(second, id, 'up');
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

  it.runIf(process.platform === 'linux')('that moves while its node runs is not deleted', async () => {
    const { id, pid } = await leftRunning();
    const moved = await forTest(LocalFixture.make(etcd));
    await rename(join(fixture.folder, id), join(moved.folder, id));
    const second = await moved.open();
    await expect(second.remove(id, 'local')).rejects.toMatchObject({
      code: 'NODE_DATA_IN_USE',
      data: { pid },
    });
    await moved.close();

    await rename(join(moved.folder, id), join(fixture.folder, id));
    await (await fixture.open()).remove(id, 'local');
  });
});
