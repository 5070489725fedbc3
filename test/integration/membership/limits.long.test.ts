import { createServer } from 'node:net';
import { once } from 'node:events';
import { defaultTuning } from '@shared/contract/local';
import { compareMinors } from '@shared/etcd/versions';
import { beforeEach, describe, expect, it, onTestFinished } from 'vitest';
import type { LocalClusters } from '../../../src-main/local/local-clusters';
import { isLast, scenarioEtcds } from '../../support/etcd/etcd';
import {
  allNodes,
  clusterOf,
  LocalFixture,
  nodeOf,
  plan,
  startedCluster,
} from '../../support/local-clusters';
import { until } from '../../support/until';
import { forTest } from '../../support/for-test';

describe.each(scenarioEtcds().filter(isLast))('a local cluster with etcd $version', (etcd) => {
  let fixture: LocalFixture;
  let clusters: LocalClusters;
  let id: string;
  beforeEach(async () => {
    fixture = await forTest(LocalFixture.make(etcd));
    clusters = await fixture.open();
  });

  async function create(size: number): Promise<void> {
    id = await startedCluster(clusters, plan(size));
  }
  async function addLearner(): Promise<void> {
    const node = await clusters.addNode(id, false);
    await until('it has joined', () => nodeOf(clusters, id, node).joins === null);
  }
  async function start(): Promise<void> {
    await clusters.start(id);
    await allNodes(clusters, id, 'up');
  }

  if (compareMinors(etcd.version, '3.6') >= 0)
    it('starts again after a refused learner and a higher limit, which cannot be lowered below the learners that it has had', async () => {
      await create(1);
      await addLearner();
      await expect(clusters.addNode(id, false)).rejects.toMatchObject({ code: 'TOO_MANY_LEARNERS' });
      await clusters.stop(id);
      await clusters.setTuning(id, { ...defaultTuning, extraFlags: ['--max-learners=2'] });
      await start();
      await addLearner();
      await clusters.stop(id);
      await start();
      clusters.promoteNode(id, 'n2');
      await until('it votes', () => !nodeOf(clusters, id, 'n2').isLearner);
      await fixture.close();
      clusters = await fixture.open();
      await expect(clusters.setTuning(id, defaultTuning)).rejects.toMatchObject({
        code: 'LEARNER_LIMIT_TOO_LOW',
        data: { learners: 2 },
      });
    });

  if (compareMinors(etcd.version, '3.6') >= 0)
    it('begins no recovery when no node could join afterwards', async () => {
      id = await startedCluster(clusters, {
        ...plan(2),
        tuning: { ...defaultTuning, extraFlags: ['--max-learners=0'] },
      });
      await clusters.stop(id);
      await expect(clusters.recoverFrom(id, 'n1')).rejects.toMatchObject({ code: 'LEARNER_LIMIT_TOO_LOW' });
      await start();
    });

  it('lets no learner take the place of a voter that is still to join', async () => {
    await create(2);
    await addLearner();
    await clusters.stop(id);
    const other = createServer().listen(nodeOf(clusters, id, 'n2').clientPort, '127.0.0.1');
    onTestFinished(() => void other.close());
    await once(other, 'listening');
    await expect(clusters.recoverFrom(id, 'n1')).rejects.toMatchObject({ code: 'RECOVERED_IN_PART' });
    await expect(clusters.startNode(id, 'n3')).rejects.toMatchObject({
      code: 'VOTER_JOINS_FIRST',
      data: { node: 'n3', voter: 'n2' },
    });
    await once(other.close(), 'close');
    await start();
    await until('all have joined', () => clusterOf(clusters, id).nodes.every(({ joins }) => joins === null));
    expect(clusterOf(clusters, id).nodes.map(({ isLearner }) => isLearner)).toEqual([false, false, true]);
  });

  it('does not count on a node whose disk fails when another one is to leave', async () => {
    await create(3);
    // After this, etcd allows changes and writes nothing by itself.
    await addLearner();
    await clusters.onData(id, 'n3', 'failDisk');
    await expect(clusters.removeNode(id, 'n2')).rejects.toMatchObject({ code: 'QUORUM_NEEDS_NODE' });
  });

  it('still knows of a failing disk in the next run of the app', async () => {
    await create(1);
    await clusters.setKeepRunning(id, true);
    // A paused node cannot write, and so cannot exit meanwhile.
    await clusters.pauseNode(id, 'n1');
    await clusters.onData(id, 'n1', 'failDisk');
    await fixture.close();
    clusters = await fixture.open();
    const { diskFails } = nodeOf(clusters, id, 'n1');
    await clusters.killNode(id, 'n1');
    expect(diskFails).toBe(true);
  });
});
