import { execFileSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import { cp, rename, rm, symlink, writeFile } from 'node:fs/promises';
import { join, resolve } from 'node:path';
import { defaultTuning } from '@shared/contract/local';
import { beforeEach, describe, expect, it } from 'vitest';
import type { LocalClusters } from '../../../src-main/local/local-clusters';
import { scenarioEtcds } from '../../support/etcd/etcd';
import { putNumbered } from '../../support/etcd/put-all';
import {
  allNodes,
  clusterOf,
  LocalFixture,
  nodeOf,
  nodeState,
  plan,
  startedCluster,
} from '../../support/local-clusters';
import { until } from '../../support/until';
import { forTest } from '../../support/for-test';

describe.each(scenarioEtcds())('the data that is left on disk, with etcd $version', (etcd) => {
  let fixture: LocalFixture;
  let clusters: LocalClusters;
  let id: string;
  beforeEach(async () => {
    fixture = await forTest(LocalFixture.make(etcd));
    clusters = await fixture.open();
  });

  const etcdctl = (...args: string[]) => fixture.etcdctl(clusterOf(clusters, id), ...args);
  const value = async () => (await etcdctl('get', 'key', '--print-value-only')).trim();
  const inNode = (node: string, ...path: string[]) => join(nodeOf(clusters, id, node).folder, ...path);
  async function create(size: number): Promise<void> {
    id = await startedCluster(clusters, plan(size));
    await etcdctl('put', 'key', 'old');
  }
  async function restoreFirst(): Promise<void> {
    const [first] = await clusters.databases(id);
    await clusters.restore(id, first?.file ?? '');
    await allNodes(clusters, id, 'up');
  }

  it('has the size that etcd reports, not that of its file', async () => {
    await create(1);
    for (let count = 0; count < 5; count++) await etcdctl('put', 'key', 'x'.repeat(100_000));
    await clusters.stop(id);
    const [database] = await clusters.databases(id);
    const { size, hasChecksum } = await clusters.lookAtSnapshot(id, database?.file ?? '');
    expect(hasChecksum).toBe(false);
    expect(database?.size).toBe(size);
    await clusters.start(id);
    await allNodes(clusters, id, 'up');
    const status = await etcdctl('endpoint', 'status', '--write-out=json');
    // A start writes a few pages.
    expect(Number(/"dbSize":(\d+)/.exec(status)?.[1]) / size).toBeCloseTo(1, 0);
  });

  it('tells the next app which nodes have the most entries, even while one runs alone', async () => {
    await create(3);
    await clusters.stopNode(id, 'n3');
    await etcdctl('put', 'key', 'new');
    await clusters.close();
    clusters = await fixture.open();
    await clusters.startNode(id, 'n3');
    const saved = await clusters.savedEntries(id);
    expect(saved.map(({ node }) => node)).toEqual(['n1', 'n2', 'n3']);
    const [n1 = 0, n2 = 0, n3 = 0] = saved.map(({ index }) => Number(index));
    expect(Math.max(n1, n2)).toBeGreaterThan(n3);
    expect(new Set(saved.map(({ clusterId }) => clusterId))).toEqual(new Set([expect.any(String)]));
  });

  it('counts the entries that a killed node has only in its log', async () => {
    const tuning = { ...defaultTuning, extraFlags: ['--backend-batch-interval=10m'] };
    id = await startedCluster(clusters, { ...plan(3), tuning });
    await etcdctl('put', 'key', 'old');
    await clusters.stopNode(id, 'n1');
    for (let count = 0; count < 21; count++) await etcdctl('put', `more/${count}`, 'x'.repeat(100_000));
    for (const node of ['n2', 'n3']) await clusters.killNode(id, node);
    const [stopped, killed] = await clusters.savedEntries(id);
    expect(Number(killed?.applied)).toBeLessThanOrEqual(Number(stopped?.applied));
    expect(Number(killed?.index) - Number(stopped?.index)).toBeGreaterThanOrEqual(19);
  });

  it('tells its revision, also when a compaction has removed the last change', async () => {
    await create(1);
    await putNumbered(nodeOf(clusters, id, 'n1').clientUrl, 'many/', 5000);
    await etcdctl('put', 'last', 'yes');
    const { header } = JSON.parse(await etcdctl('del', 'last', '-w', 'json')) as {
      header: { revision: number };
    };
    const revision = String(header.revision);
    await expect.poll(() => clusters.savedEntries(id)).toMatchObject([{ revision }]);
    await etcdctl('compact', '--physical', revision);
    await clusters.stop(id);
    expect(await clusters.savedEntries(id)).toMatchObject([{ revision }]);
  });

  it('is not blamed when a recovery fails on a full disk', async () => {
    const [script, log] = [
      join(fixture.folder, 'full-etcd'),
      'src-main/local/node/samples/3.6/disk-full.wal.log',
    ];
    const full = `case "$*" in *--force-new-cluster*) cat '${resolve(log)}' >&2; exit 1 ;; esac`;
    await writeFile(script, `#!/bin/sh\n${full}\nexec '${fixture.binary}' "$@"\n`, { mode: 0o700 });
    for (const tool of ['etcdctl', 'etcdutl'])
      await symlink(join(etcd.folder, tool), join(fixture.folder, tool));
    await clusters.close();
    clusters = await fixture.open(script);
    await create(1);
    await clusters.stop(id);
    await expect(clusters.recoverFrom(id, 'n1')).rejects.toMatchObject({ code: 'DISK_FULL' });
    await clusters.start(id);
    await allNodes(clusters, id, 'up');
    expect(await value()).toBe('old');
  });

  it('keeps its alarm through a recovery', async () => {
    id = await startedCluster(clusters, plan(2, { tuning: { ...defaultTuning, quotaBytes: 2 ** 20 } }));
    await until('the database is full', async () => {
      await etcdctl('put', 'key', 'x'.repeat(100_000)).catch(() => null);
      return nodeOf(clusters, id, 'n1').state.kind === 'unhealthy';
    });
    await clusters.stop(id);
    await clusters.recoverFrom(id, 'n1');
    await allNodes(clusters, id, 'unhealthy');
    for (const { state } of clusterOf(clusters, id).nodes)
      expect(state).toMatchObject({ reason: { trouble: 'alarm-nospace' } });
  });

  it('brings the keys back when only the write-ahead log is lost, and undoes a restore', async () => {
    await create(1);
    expect(await clusters.databases(id)).toEqual([]);
    await clusters.stop(id);
    await rm(inNode('n1', 'data', 'member', 'wal'), { recursive: true });
    expect(await clusters.databases(id)).toMatchObject([{ node: 'n1', folder: 'data' }]);
    await restoreFirst();
    expect(await value()).toBe('old');
    await etcdctl('put', 'key', 'new');
    await restoreFirst();
    expect(await value()).toBe('old');
    await restoreFirst();
    expect(await value()).toBe('new');
  });

  it('brings the keys back from the copy of a node whose data is lost', async () => {
    await create(1);
    await clusters.stop(id);
    await clusters.onData(id, 'n1', 'keepCopy');
    expect(await clusters.databases(id)).toMatchObject([{ folder: 'data' }, { folder: 'data-copy' }]);
    await rm(inNode('n1', 'data'), { recursive: true });
    await restoreFirst();
    expect(await value()).toBe('old');
  });

  it('does not start beside data from the other side of a restore', async () => {
    await create(3);
    await clusters.stop(id);
    await restoreFirst();
    await etcdctl('put', 'key', 'new');
    const n3 = { ...clusterOf(clusters, id), nodes: [nodeOf(clusters, id, 'n3')] };
    expect(await fixture.etcdctl(n3, 'get', 'key')).toContain('new');
    const before = await clusters.databases(id);
    await clusters.stop(id);
    for (const { node, folder } of before.filter(({ node }) => node !== 'n3')) {
      await rm(inNode(node, 'data'), { recursive: true });
      await rename(inNode(node, folder), inNode(node, 'data'));
    }
    const mixed = { code: 'NODE_DATA_MIXED', data: { node: 'n3', other: 'n1' } };
    await expect(clusters.start(id)).rejects.toMatchObject(mixed);
    await nodeState(clusters, id, 'n1', 'up');
    await expect(clusters.startNode(id, 'n3')).rejects.toMatchObject(mixed);
    await clusters.stop(id);
    await clusters.recoverFrom(id, 'n3');
    await allNodes(clusters, id, 'up');
    expect(await value()).toBe('new');
  });

  /** Stops the cluster, and restores a snapshot from before the last write into these nodes by hand. */
  async function restoreByHand(nodes: readonly string[], flagsOf: (node: string) => string[]): Promise<void> {
    const file = join(fixture.folder, '.snapshot');
    const n1 = { ...clusterOf(clusters, id), nodes: [nodeOf(clusters, id, 'n1')] };
    await fixture.etcdctl(n1, 'snapshot', 'save', file);
    await etcdctl('put', 'key', 'new');
    await fixture.etcdctl({ ...n1, nodes: [nodeOf(clusters, id, 'n2')] }, 'get', 'key');
    await clusters.stop(id);
    const tool = ['etcdutl', 'etcdctl'].map((name) => join(etcd.folder, name)).find(existsSync) ?? '';
    for (const node of nodes) {
      await rm(inNode(node, 'data'), { recursive: true });
      const flags = [`--data-dir=${inNode(node, 'data')}`, ...flagsOf(node)];
      execFileSync(tool, ['snapshot', 'restore', file, ...flags], { stdio: 'ignore' });
    }
  }

  it('does not start after nodes were restored as the same member, and can be recovered', async () => {
    await create(3);
    await restoreByHand(['n1', 'n3'], () => []);
    await expect(clusters.start(id)).rejects.toMatchObject({ code: 'NODE_DATA_MIXED' });
    expect(clusterOf(clusters, id).nodes.map(({ state }) => state.kind)).toEqual([
      'failed',
      'failed',
      'failed',
    ]);
    await clusters.recoverFrom(id, 'n2');
    await allNodes(clusters, id, 'up');
    expect(await value()).toBe('new');
  });

  it('is not called removed by a cluster that was restored without it', async () => {
    await create(3);
    const peer = (node: string) => `http://127.0.0.1:${nodeOf(clusters, id, node).peerPort}`;
    await restoreByHand(['n1', 'n3'], (node) => [
      `--name=${node}`,
      `--initial-advertise-peer-urls=${peer(node)}`,
      `--initial-cluster=n1=${peer('n1')},n3=${peer('n3')}`,
    ]);
    await expect(clusters.start(id)).rejects.toMatchObject({ code: 'NODE_DATA_MIXED', data: { node: 'n2' } });
    await nodeState(clusters, id, 'n1', 'up');
    await until('the members are listed', () => clusters.observer(id).state.value.list?.length === 2);
    await clusters.observer(id).refresh();
    expect(nodeOf(clusters, id, 'n2').isRemoved).toBe(false);
  });

  it('from before a removal brings the removed node back', async () => {
    await create(2);
    await clusters.stop(id);
    for (const node of ['n1', 'n2'])
      await cp(inNode(node, 'data'), inNode(node, 'backup'), { recursive: true });
    await clusters.start(id);
    await allNodes(clusters, id, 'up');
    const n1 = { ...clusterOf(clusters, id), nodes: [nodeOf(clusters, id, 'n1')] };
    const n2 = clusters.observer(id).state.value.rows[1]?.status?.memberId ?? '';
    // etcd refuses this until the members have been connected for 5 s.
    await until('n2 is removed', () => fixture.etcdctl(n1, 'member', 'remove', n2).catch(() => null));
    await until('that is known', () => nodeOf(clusters, id, 'n2').isRemoved);
    await clusters.stop(id);
    for (const node of ['n1', 'n2']) {
      await rm(inNode(node, 'data'), { recursive: true });
      await rename(inNode(node, 'backup'), inNode(node, 'data'));
    }
    await clusters.start(id);
    await allNodes(clusters, id, 'up');
    expect(await value()).toBe('old');
  });

  it('of a learner does not count towards a quorum', async () => {
    await create(2);
    await nodeState(clusters, id, await clusters.addNode(id, false), 'up');
    await clusters.onData(id, 'n1', 'lose');
    await expect(clusters.startNode(id, 'n1')).rejects.toMatchObject({
      code: 'NODE_DATA_GONE',
      data: { others: 'few' },
    });
  });
});
