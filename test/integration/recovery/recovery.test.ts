import { existsSync } from 'node:fs';
import { readdir, readFile, rename, rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { beforeEach, describe, expect, it } from 'vitest';
import type { LocalClusters } from '../../../src-main/local/local-clusters';
import { databaseOf } from '../../../src-main/local/data/stored-versions';
import { contentsOf } from '../../../src-main/local/recovery/snapshot-contents';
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

const NAMES = ['n1', 'n2', 'n3'];
/** A restore makes a new cluster and lets two nodes join it. */
const LIMIT_MS = 120_000;

describe.each(etcdFolders())('a cluster that cannot go on, with etcd $version', (etcd) => {
  let fixture: LocalFixture;
  let clusters: LocalClusters;
  let id: string;
  beforeEach(async () => {
    fixture = await forTest(LocalFixture.make(etcd));
    clusters = await fixture.open();
    id = await startedCluster(clusters, plan(3));
    await leader(clusters, id);
  });

  const etcdctl = (...args: string[]) => fixture.etcdctl(clusterOf(clusters, id), ...args);
  const put = (key: string) => etcdctl('put', key, key);
  const dataOf = (node: string) => join(nodeOf(clusters, id, node).folder, 'data');
  async function lose(...nodes: readonly string[]): Promise<void> {
    for (const node of nodes) await clusters.killNode(id, node);
    for (const node of nodes) await rm(dataOf(node), { recursive: true });
  }
  /** What each node has itself, with the revision. */
  async function contents(): Promise<readonly string[]> {
    return Promise.all(
      NAMES.map((name) => {
        const own = { ...clusterOf(clusters, id), nodes: [nodeOf(clusters, id, name)] };
        return fixture.etcdctl(own, 'get', '', '--prefix', '--consistency=s', '--write-out=fields');
      }),
    ).then((texts) => texts.map((text) => text.replace(/^"(MemberID|RaftTerm)".*$/gm, '')));
  }
  /** The keys, once all nodes have the same ones at the same revision. */
  async function keys(): Promise<readonly string[]> {
    const same = await until('all have the same', async () => {
      const [first, ...others] = await contents();
      return others.every((other) => other === first) && first;
    });
    return [...same.matchAll(/^"Key" : "(.*)"$/gm)].map(([, key = '']) => key);
  }

  it(
    'comes back from a node that was killed with all that it had, the same on every node',
    { tags: ['long'], timeout: LIMIT_MS },
    async () => {
      // Only a follower may have applied more than its log says is agreed on.
      const node = (await leader(clusters, id)) === 'n2' ? 'n3' : 'n2';
      await put('first');
      await put('last');
      // etcd writes to its database every 100 ms. What stands in its log alone, it drops unless the log says that it was agreed on.
      await until('its database has the last key', () =>
        contentsOf(databaseOf(dataOf(node))).then(
          ({ keys }) => keys === 2,
          () => false,
        ),
      );
      await clusters.killNode(id, node);
      await lose(...NAMES.filter((name) => name !== node));
      await clusters.recoverFrom(id, node);
      await allNodes(clusters, id, 'up');
      await put('after');
      expect(await keys()).toEqual(['after', 'first', 'last']);
    },
  );

  if (isLast(etcd))
    it('comes back from a learner, which then votes', { tags: ['long'], timeout: LIMIT_MS }, async () => {
      await put('kept');
      const learner = await clusters.addNode(id, false);
      await until('it has joined', () => nodeOf(clusters, id, learner).joins === null);
      await lose(...NAMES);
      await clusters.recoverFrom(id, learner);
      await allNodes(clusters, id, 'up');
      expect(await keys()).toEqual(['kept']);
      expect(await etcdctl('member', 'list')).not.toContain('true');
    });

  it('has all of its data again when a recovery fails', { tags: ['long'] }, async () => {
    await put('kept');
    await clusters.stop(id);
    const log = join(dataOf('n2'), 'member', 'wal');
    const [file = ''] = (await readdir(log)).filter((name) => name.endsWith('.wal'));
    const whole = await readFile(join(log, file));
    await writeFile(join(log, file), whole.fill('x', 0, 4096));
    await rename(dataOf('n3'), `${dataOf('n3')}.away`);
    await expect(clusters.recoverFrom(id, 'n2')).rejects.toMatchObject({ code: 'RECOVERY_UNDONE' });
    expect(nodeOf(clusters, id, 'n3').state).toMatchObject({ isDataGone: true });
    await rename(`${dataOf('n3')}.away`, dataOf('n3'));
    expect((await readFile(join(log, file))).equals(whole)).toBe(true);
    expect(existsSync(`${dataOf('n2')}.unfinished`)).toBe(false);
    await clusters.startNode(id, 'n1');
    await clusters.startNode(id, 'n3');
    await nodeState(clusters, id, 'n1', 'up');
    await nodeState(clusters, id, 'n3', 'up');
    expect(await etcdctl('get', 'kept', '--print-value-only')).toBe('kept\n');
  });

  it(
    'comes back from a snapshot when all data is lost, and later writes are gone',
    { timeout: LIMIT_MS },
    async () => {
      const file = join(fixture.folder, 'saved.db');
      await put('saved');
      await put('deleted');
      await etcdctl('del', 'deleted');
      const one = { ...clusterOf(clusters, id), nodes: [nodeOf(clusters, id, 'n1')] };
      await fixture.etcdctl(one, 'snapshot', 'save', file);
      await put('later');
      await lose(...NAMES);
      expect(await clusters.lookAtSnapshot(id, file)).toMatchObject({
        revision: '4',
        keys: 1,
        hasChecksum: true,
        etcd: etcd.version.slice(0, 3),
      });
      await clusters.restore(id, file);
      await allNodes(clusters, id, 'up');
      await put('after');
      expect(await keys()).toEqual(['after', 'saved']);
      await fixture.etcdctl(one, 'snapshot', 'save', file);
      expect(await clusters.lookAtSnapshot(id, file)).toMatchObject({ keys: 2 });
      const own = join(dataOf('n1'), 'member', 'snap', 'db');
      await expect(clusters.lookAtSnapshot(id, own)).rejects.toMatchObject({ code: 'SNAPSHOT_IN_USE' });
      expect(clusterOf(clusters, id).nodes.map(({ joins }) => joins)).toEqual([null, null, null]);
    },
  );

  it('is left as it is by a file that is no snapshot', async () => {
    const file = join(fixture.folder, 'no-snapshot');
    await writeFile(file, 'text');
    await expect(clusters.lookAtSnapshot(id, file)).rejects.toMatchObject({ code: 'SNAPSHOT_UNUSABLE' });
    await expect(clusters.restore(id, file)).rejects.toMatchObject({ code: 'SNAPSHOT_UNUSABLE' });
    await allNodes(clusters, id, 'up');
    await put('still there');
  });
});
