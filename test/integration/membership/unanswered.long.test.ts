import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { Failure } from '../../../src-main/base/failure';
import * as calls from '../../../src-main/etcd/calls/cluster';
import type { LocalClusters } from '../../../src-main/local/local-clusters';
import { etcdFolders, isLast } from '../../support/etcd/etcd';
import { allNodes, clusterOf, LocalFixture, plan, startedCluster } from '../../support/local-clusters';
import { forTest } from '../../support/for-test';

describe.each(etcdFolders().filter(isLast))('a change that gets no answer, with etcd $version', (etcd) => {
  let fixture: LocalFixture;
  let clusters: LocalClusters;
  let id: string;
  let paused: readonly string[];
  beforeEach(async () => {
    fixture = await forTest(LocalFixture.make(etcd));
    clusters = await fixture.open();
    id = await startedCluster(clusters, plan(3));
  });
  afterEach(() => void vi.restoreAllMocks());

  /** The quorum goes just after etcd has taken a change. */
  async function loseAnswer(): Promise<never> {
    for (const node of paused) await clusters.pauseNode(id, node);
    throw new Failure('ENDPOINT_UNREACHABLE', { endpoint: '', reason: { kind: 'lost' } });
  }
  async function resume(): Promise<void> {
    vi.restoreAllMocks();
    for (const node of paused) await clusters.resumeNode(id, node);
  }

  it('keeps the new node, which then joins as the member that was added', async () => {
    paused = ['n1', 'n2', 'n3'];
    const { addLearner } = calls;
    vi.spyOn(calls, 'addLearner').mockImplementation((...all) => addLearner(...all).then(loseAnswer));
    await expect(clusters.addNode(id, false)).rejects.toMatchObject({ code: 'JOIN_UNCONFIRMED' });
    await resume();
    await clusters.startNode(id, 'n4');
    await allNodes(clusters, id, 'up');
    await expect
      .poll(() =>
        clusters
          .observer(id)
          .state.value.list?.map(({ name }) => name)
          .sort(),
      )
      .toEqual(['n1', 'n2', 'n3', 'n4']);
  });

  it('does not call a removal refused, and a second try finishes it', async () => {
    paused = ['n1', 'n2'];
    const { removeMember } = calls;
    vi.spyOn(calls, 'removeMember').mockImplementation((...all) => removeMember(...all).then(loseAnswer));
    await expect(clusters.removeNode(id, 'n3')).rejects.toMatchObject({ code: 'REMOVAL_UNCONFIRMED' });
    await resume();
    await clusters.removeNode(id, 'n3');
    expect(clusterOf(clusters, id).nodes.map(({ name }) => name)).toEqual(['n1', 'n2']);
  });
});
