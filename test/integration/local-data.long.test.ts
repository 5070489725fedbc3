import { cp, mkdir, rename, rm } from 'node:fs/promises';
import { join } from 'node:path';
import { beforeEach, describe, expect, it } from 'vitest';
import { defaultTuning } from '../../src-shared/contract/local';
import type { LocalClusters } from '../../src-main/local/local-clusters';
import { scenarioEtcds } from '../support/etcd/etcd';
import { until } from '../support/until';
import {
  allNodes,
  clusterOf,
  leader,
  LocalFixture,
  nodeOf,
  nodeState,
  pidOf,
  plan,
  startedCluster,
} from '../support/local-clusters';
import { forTest } from '../support/for-test';

describe.each(scenarioEtcds())('the data of a node, with etcd $version,', (etcd) => {
  let fixture: LocalFixture;
  let clusters: LocalClusters;
  let id: string;
  beforeEach(async () => {
    fixture = await forTest(LocalFixture.make(etcd));
    clusters = await fixture.open();
    // A new leader would not know what a node had promised to the one before, so none must come of a slow machine.
    id = await startedCluster(clusters, plan(3, { tuning: { ...defaultTuning, electionMs: 4000 } }));
  });

  const dataOf = (node: string) => join(nodeOf(clusters, id, node).folder, 'data');

  async function follower(): Promise<string> {
    const leads = await leader(clusters, id);
    return leads === 'n1' ? 'n2' : 'n1';
  }

  it.each(['.', 'member/snap/db'])(
    'that is deleted while it runs is missed at once, and a restart does not end the node for good: %s',
    async (part) => {
      const node = await follower();
      const pid = pidOf(nodeOf(clusters, id, node));
      const path = join(dataOf(node), part);
      await rm(path, { recursive: true });
      const { reason } = await nodeState(clusters, id, node, 'unhealthy');
      expect(reason.trouble).toBe('data-gone');
      await expect(clusters.restartNode(id, node)).rejects.toMatchObject({
        code: 'NODE_DATA_GONE',
        data: { path },
      });
      expect(pidOf(nodeOf(clusters, id, node))).toBe(pid);
    },
  );

  it('that is deleted while it leads is replaced with that of the others', async () => {
    const node = await leader(clusters, id);
    await rm(dataOf(node), { recursive: true });
    await nodeState(clusters, id, node, 'unhealthy');
    await clusters.replaceNode(id, node);
    await allNodes(clusters, id, 'up');
    expect(await leader(clusters, id)).not.toBe(node);
  });

  it('that is deleted while it runs does not end a node that is to keep running when the app closes', async () => {
    const node = await follower();
    await rm(dataOf(node), { recursive: true });
    await nodeState(clusters, id, node, 'unhealthy');
    const pid = pidOf(nodeOf(clusters, id, node));
    await clusters.setKeepRunning(id, true);
    await fixture.close();
    clusters = await fixture.open();
    expect(pidOf(nodeOf(clusters, id, node))).toBe(pid);
    await clusters.stop(id);
  });

  it('that is replaced while the app is closed and the node runs is noticed, also during a pause', async () => {
    await clusters.setKeepRunning(id, true);
    await allNodes(clusters, id, 'up');
    const [data, aside] = [dataOf('n1'), join(fixture.folder, '.aside')];
    await fixture.close();
    await rename(data, aside);
    await cp(aside, data, { recursive: true });
    clusters = await fixture.open();
    try {
      expect((await nodeState(clusters, id, 'n1', 'unhealthy')).reason.trouble).toBe('data-gone');
      await clusters.pauseNode(id, 'n1');
      expect(nodeOf(clusters, id, 'n1').state).toMatchObject({ kind: 'paused', isLosingData: true });
    } finally {
      await clusters.stop(id);
    }
  });

  it('that is deleted while the cluster is stopped is noticed without a start', async () => {
    await clusters.stop(id);
    await rm(dataOf('n1'), { recursive: true });
    await expect.poll(() => nodeOf(clusters, id, 'n1').state).toEqual({ kind: 'stopped', isDataGone: true });
  });

  it('that is older than what it had promised is called that', async () => {
    const node = await follower();
    await clusters.stopNode(id, node);
    const copy = join(fixture.folder, '.older');
    await cp(dataOf(node), copy, { recursive: true });
    await clusters.startNode(id, node);
    await nodeState(clusters, id, node, 'up');
    for (const key of ['a', 'b', 'c']) await fixture.etcdctl(clusterOf(clusters, id), 'put', key, '1');
    await clusters.killNode(id, node);
    await rm(dataOf(node), { recursive: true });
    await rename(copy, dataOf(node));
    await clusters.startNode(id, node);
    const { reason } = await nodeState(clusters, id, node, 'exited');
    expect(reason?.trouble).toBe('data-older');
  });

  it('keeps it stopped when it belongs to another cluster, and lets it be replaced', async () => {
    const other = await clusters.create({ ...plan(1), name: 'other' });
    await allNodes(clusters, other, 'up');
    await clusters.stop(other);
    await clusters.stopNode(id, 'n1');
    await rm(dataOf('n1'), { recursive: true });
    await cp(join(nodeOf(clusters, other, 'n1').folder, 'data'), dataOf('n1'), { recursive: true });
    const failure = { code: 'NODE_DATA_OF_OTHER_CLUSTER', data: { node: 'n1', path: dataOf('n1') } };
    await expect(clusters.startNode(id, 'n1')).rejects.toMatchObject(failure);
    await clusters.replaceNode(id, 'n1');
    await allNodes(clusters, id, 'up');
  });

  it('keeps it stopped when it is a copy of the data of another node, and says of which', async () => {
    await clusters.stop(id);
    const own = join(fixture.folder, '.n1');
    await rename(dataOf('n1'), own);
    await cp(dataOf('n2'), dataOf('n1'), { recursive: true });
    const failure = { code: 'NODE_DATA_OF_OTHER', data: { node: 'n1', other: 'n2', path: dataOf('n1') } };
    await expect(clusters.start(id)).rejects.toMatchObject(failure);
    expect(nodeOf(clusters, id, 'n1').state).toMatchObject({ kind: 'failed', failure });
    await nodeState(clusters, id, 'n2', 'up');
    await rm(dataOf('n1'), { recursive: true });
    await rename(own, dataOf('n1'));
    await clusters.start(id);
    await allNodes(clusters, id, 'up');
  });

  it('keeps it stopped while it is missing, so that no second history begins', async () => {
    await fixture.etcdctl(clusterOf(clusters, id), 'put', 'a', '1');
    await clusters.stop(id);
    const lost = ['n2', 'n3'];
    const aside = (node: string) => join(fixture.folder, `.${node}`);
    for (const node of lost) {
      await rename(dataOf(node), aside(node));
      // The folder of a disk that is not mounted.
      if (node === 'n3') await mkdir(dataOf(node));
    }
    const gone = (path: string) => ({ code: 'NODE_DATA_GONE', data: { path, others: 'few' } });
    const failures = [gone(dataOf('n2')), gone(join(dataOf('n3'), 'member'))];
    for (const [index, node] of lost.entries()) {
      await expect(clusters.startNode(id, node)).rejects.toMatchObject(failures[index] ?? {});
      expect(nodeOf(clusters, id, node).state).toMatchObject({ kind: 'failed', failure: failures[index] });
    }
    expect(lost.map((node) => 'isDataGone' in nodeOf(clusters, id, node).state)).toEqual([true, false]);
    expect(await fixture.processes()).toEqual([]);
    await expect(clusters.start(id)).rejects.toMatchObject({ code: 'NODE_DATA_GONE' });
    expect(await fixture.processes()).toHaveLength(1);

    await rm(dataOf('n3'), { recursive: true });
    for (const node of lost) await rename(aside(node), dataOf(node));
    await clusters.start(id);
    await allNodes(clusters, id, 'up');
    expect(await fixture.etcdctl(clusterOf(clusters, id), 'get', 'a', '--print-value-only')).toBe('1\n');
  });

  it('that is lost for good comes from the others, once its member was removed and added again', async () => {
    const node = await follower();
    const rows = clusters.observer(id).state.value.rows;
    const memberId = rows.find(({ name }) => name === node)?.status?.memberId ?? '';
    await clusters.stopNode(id, node);
    await rm(dataOf(node), { recursive: true });
    const gone = { code: 'NODE_DATA_GONE', data: { node, others: 'quorum' } };
    await expect(clusters.startNode(id, node)).rejects.toMatchObject(gone);
    const member = (...args: readonly string[]) =>
      fixture.etcdctl(clusterOf(clusters, id), 'member', ...args).catch((error: unknown) => String(error));
    await until('it is removed', async () => /removed|not found/.test(await member('remove', memberId)));
    await expect(clusters.startNode(id, node)).rejects.toMatchObject(gone);
    const peer = `http://127.0.0.1:${nodeOf(clusters, id, node).peerPort}`;
    await until('it is added', async () =>
      /added|exist/.test(await member('add', node, `--peer-urls=${peer}`)),
    );
    await clusters.startNode(id, node);
    await nodeState(clusters, id, node, 'up');
    await clusters.stopNode(id, node);
    await clusters.startNode(id, node);
    await allNodes(clusters, id, 'up');
  });
});
