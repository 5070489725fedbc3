import { readFile, rename, symlink } from 'node:fs/promises';
import { join } from 'node:path';
import { beforeEach, describe, expect, it } from 'vitest';
import { databaseOf } from '../../../src-main/local/data/stored-versions';
import type { LocalClusters } from '../../../src-main/local/local-clusters';
import { etcdFolders } from '../../support/etcd/etcd';
import {
  allNodes,
  clusterOf,
  LocalFixture,
  nodeOf,
  plan,
  startedCluster,
} from '../../support/local-clusters';
import { forTest } from '../../support/for-test';

describe.each(etcdFolders())('a node whose data folder is a link, with etcd $version', (etcd) => {
  let fixture: LocalFixture;
  let clusters: LocalClusters;
  let id: string;
  let target: string;
  beforeEach(async () => {
    fixture = await forTest(LocalFixture.make(etcd));
    clusters = await fixture.open();
    id = await startedCluster(clusters, plan(1));
    await etcdctl('put', 'key', 'old');
    await clusters.stop(id);
    const data = join(nodeOf(clusters, id, 'n1').folder, 'data');
    target = join(fixture.folder, id, 'other-disk');
    await rename(data, target);
    await symlink(target, data, 'junction');
  });

  const etcdctl = (...args: string[]) => fixture.etcdctl(clusterOf(clusters, id), ...args);

  it('keeps its old data unchanged in a recovery', async () => {
    const before = await readFile(databaseOf(target));
    await clusters.recoverFrom(id, 'n1');
    expect(await etcdctl('get', 'key', '--print-value-only')).toBe('old\n');
    expect((await readFile(databaseOf(target))).equals(before)).toBe(true);
  });

  it('gets a copy of its data, not of the link', async () => {
    await clusters.onData(id, 'n1', 'keepCopy');
    await clusters.start(id);
    await allNodes(clusters, id, 'up');
    await etcdctl('put', 'key', 'new');
    await clusters.onData(id, 'n1', 'useCopy');
    await allNodes(clusters, id, 'up');
    expect(await etcdctl('get', 'key', '--print-value-only')).toBe('old\n');
  });
});
