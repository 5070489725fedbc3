import { beforeEach, describe, expect, it } from 'vitest';
import { pause } from '../../../src-main/base/live';
import type { LocalClusters } from '../../../src-main/local/local-clusters';
import { scenarioEtcds } from '../../support/etcd/etcd';
import { forTest } from '../../support/for-test';
import {
  clusterOf,
  LocalFixture,
  nodeOf,
  nodeState,
  plan,
  startedCluster,
} from '../../support/local-clusters';
import { until } from '../../support/until';

describe.each(scenarioEtcds())('a learner that does not get the log, with etcd $version', (etcd) => {
  let fixture: LocalFixture;
  let clusters: LocalClusters;
  let id: string;
  const etcdctl = (...args: string[]) =>
    fixture.etcdctl({ ...clusterOf(clusters, id), nodes: [nodeOf(clusters, id, 'n1')] }, ...args);
  const stalled = () =>
    expect.poll(() => nodeOf(clusters, id, 'n2').state).toMatchObject({ reason: { trouble: 'stalled' } });

  beforeEach(async () => {
    fixture = await forTest(LocalFixture.make(etcd));
    clusters = await fixture.open();
    id = await startedCluster(clusters, plan(1));
    await clusters.addNode(id, false);
    await until('it has joined', () => nodeOf(clusters, id, 'n2').joins === null);
    await nodeState(clusters, id, 'n2', 'up');
    // etcd promotes a learner that has nine tenths of the log.
    for (let count = 0; count < 40; count++) await etcdctl('put', 'key', String(count));
  });

  it('gets its vote only after its links are healed', async () => {
    await clusters.disturb(id, { kind: 'cut-off', node: 'n2' });
    clusters.promoteNode(id, 'n2');
    await pause(2000);
    expect(await etcdctl('member', 'list')).toMatch(/, n2, .*, true$/m);
    expect(await etcdctl('put', 'still', 'writable')).toBe('OK\n');
    await clusters.heal(id, null);
    await until('it votes', () => !nodeOf(clusters, id, 'n2').isLearner);
  });

  it('is shown as stalled while it is cut off and misses a write', async () => {
    await clusters.disturb(id, { kind: 'cut-off', node: 'n2' });
    await etcdctl('put', 'missed', 'yes');
    await stalled();
    await clusters.heal(id, null);
    await nodeState(clusters, id, 'n2', 'up');
  });

  it('is not shown as up when the leader went back to older data, nor keeps a recovery from starting', async () => {
    await clusters.onData(id, 'n1', 'keepCopy');
    await nodeState(clusters, id, 'n1', 'up');
    for (let count = 0; count < 20; count++) await etcdctl('put', 'lost', String(count));
    // A leader panics when it meets a member that is ahead of it.
    await clusters.pauseNode(id, 'n2');
    await clusters.onData(id, 'n1', 'useCopy');
    await nodeState(clusters, id, 'n1', 'up');
    // Its next election is in a term that the learner has not seen.
    await clusters.restartNode(id, 'n1');
    await nodeState(clusters, id, 'n1', 'up');
    for (let count = 0; count < 20; count++) await etcdctl('put', 'new', String(count));
    await clusters.resumeNode(id, 'n2');
    await stalled();
    // As a voter it confirms reads, because those need only heartbeats. No write is committed any more.
    const [learner = ''] = /^\w+(?=, .*, true$)/m.exec(await etcdctl('member', 'list')) ?? [];
    await etcdctl('member', 'promote', learner);
    await clusters.recoverFrom(id, 'n1');
    expect(await etcdctl('put', 'writable', 'again')).toBe('OK\n');
  });
});
