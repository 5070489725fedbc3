import { existsSync } from 'node:fs';
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import type { LocalClusters } from '../../../src-main/local/local-clusters';
import { etcdFolders, isLast } from '../../support/etcd/etcd';
import {
  allNodes,
  clusterOf,
  holdUp,
  LocalFixture,
  nodeOf,
  nodeState,
  plan,
  startedCluster,
} from '../../support/local-clusters';
import { forTest } from '../../support/for-test';

describe.each(etcdFolders().filter(isLast))('a close that leaves etcd $version running', (etcd) => {
  let fixture: LocalFixture;
  let clusters: LocalClusters;
  let id: string;
  beforeEach(async () => {
    fixture = await forTest(LocalFixture.make(etcd));
    clusters = await fixture.open();
    id = await startedCluster(clusters, plan(3));
    await clusters.setKeepRunning(id, true);
  });
  afterEach(async () => {
    await clusters.stop(id);
  });

  it.each([
    ['a restart', () => clusters.restartNode(id, 'n3')],
    ['a copy', () => clusters.onData(id, 'n3', 'keepCopy')],
  ])('completes %s', async (_, action) => {
    let outcome: unknown = 'under way';
    action().then(
      () => (outcome = 'done'),
      (error: unknown) => (outcome = error),
    );
    await fixture.close();
    const atClose = outcome;
    clusters = await fixture.open();
    expect(atClose).toBe('done');
    await allNodes(clusters, id, 'up');
  });

  it('completes a restart that a client holds up', async () => {
    await holdUp(nodeOf(clusters, id, 'n3'));
    const restarted = clusters.restartNode(id, 'n3');
    await nodeState(clusters, id, 'n3', 'stopping');
    await fixture.close();
    await restarted;
    clusters = await fixture.open();
    await allNodes(clusters, id, 'up');
  });

  it('completes the removal of a node that is no member any more', async () => {
    const { folder } = nodeOf(clusters, id, 'n3');
    // With these files the deletion takes longer than a close.
    for (let index = 0; index < 5000; index++) await writeFile(join(folder, `${index}`), '');
    let isRemoved = false;
    const ends = new Promise<void>((resolve) => {
      clusters.state.onChange(() => {
        if (clusterOf(clusters, id).nodes[2]?.state.kind !== 'up') resolve();
      });
    });
    void clusters.removeNode(id, 'n3').then(() => (isRemoved = true));
    await ends;
    await fixture.close();
    const atClose = { isRemoved, hasFolder: existsSync(folder) };
    clusters = await fixture.open();
    expect(atClose).toEqual({ isRemoved: true, hasFolder: false });
    expect(clusterOf(clusters, id).nodes.map(({ name }) => name)).toEqual(['n1', 'n2']);
  });
});
