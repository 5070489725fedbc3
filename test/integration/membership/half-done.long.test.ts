import { mkdir, readFile, rmdir } from 'node:fs/promises';
import { join } from 'node:path';
import { beforeEach, describe, expect, it, onTestFinished } from 'vitest';
import { defaultTuning } from '@shared/contract/local';
import { compareMinors } from '@shared/etcd/versions';
import type { LocalClusters } from '../../../src-main/local/local-clusters';
import { etcdFolders, isLast, planCluster } from '../../support/etcd/etcd';
import {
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

describe.each(etcdFolders().filter(isLast))('a change of the members with etcd $version', (etcd) => {
  let fixture: LocalFixture;
  let clusters: LocalClusters;
  let id: string;
  beforeEach(async () => {
    fixture = await forTest(LocalFixture.make(etcd));
    clusters = await fixture.open();
  });

  async function create(size: number, changes = {}): Promise<void> {
    id = await startedCluster(clusters, plan(size, changes));
    await leader(clusters, id);
  }
  const names = () => clusterOf(clusters, id).nodes.map(({ name }) => name);

  /** The cluster's record cannot be saved during `work`. */
  async function unsaved(work: () => Promise<void>): Promise<void> {
    const inTheWay = join(fixture.folder, id, 'cluster.json.new');
    await until('nothing is being saved', () =>
      mkdir(inTheWay).then(
        () => true,
        () => false,
      ),
    );
    await work().finally(() => rmdir(inTheWay));
  }

  it('refuses a move that cannot be saved, and saves a kill as soon as it can', async () => {
    await create(1);
    const port = Number(new URL(clusterOf(clusters, id).nodes[0]?.clientUrl ?? '').port);
    await unsaved(async () => {
      await clusters.killNode(id, 'n1');
      await expect(clusters.moveNode(id, 'n1', port)).rejects.toMatchObject({ code: 'PATH_TAKEN' });
    });
    const record = () => readFile(join(fixture.folder, id, 'cluster.json'), 'utf8');
    await until('the kill is saved', async () => (await record()).includes('"crashed"'));
  });

  it('completes a removal even when the record cannot be saved yet', async () => {
    await create(3);
    await unsaved(() => clusters.removeNode(id, 'n3'));
    expect(names()).toEqual(['n1', 'n2']);
    const record = () => readFile(join(fixture.folder, id, 'cluster.json'), 'utf8');
    await until('the removal is saved', async () => !(await record()).includes('"name": "n3"'));
  });

  it('leaves no node behind when adding it is refused', async () => {
    await create(1);
    await unsaved(() => expect(clusters.addNode(id, true)).rejects.toThrow());
    expect(names()).toEqual(['n1']);
    await clusters.pauseNode(id, 'n1');
    await Promise.all([clusters.stop(id), expect(clusters.addNode(id, true)).rejects.toThrow()]);
    expect(names()).toEqual(['n1']);
  });

  const listed = () => fixture.etcdctl(clusterOf(clusters, id), 'member', 'list');
  const joined = (node: string) =>
    until(`${node} has joined`, () => nodeOf(clusters, id, node).joins === null);

  it('replaces a lost learner by a learner, also after a start of the app', async () => {
    await create(1);
    await clusters.addNode(id, false);
    await joined('n2');
    await until('n2 says that it learns', () => clusters.observer(id).state.value.rows[1]?.status?.isLearner);
    await clusters.onData(id, 'n2', 'lose');
    await fixture.close();
    clusters = await fixture.open();
    await clusters.startNode(id, 'n1');
    await nodeState(clusters, id, 'n1', 'up');
    await clusters.replaceNode(id, 'n2');
    await joined('n2');
    expect(await listed()).toMatch(/, n2, .*, true$/m);
  });

  it('deletes no node that a learner keeps from joining again', async () => {
    await create(2);
    await clusters.addNode(id, false);
    await joined('n3');
    await expect(clusters.replaceNode(id, 'n1')).rejects.toMatchObject({ code: 'TOO_MANY_LEARNERS' });
    expect(await listed()).toMatch(/, n1, .*, false$/m);
    expect(nodeOf(clusters, id, 'n1').state.kind).toBe('up');
  });

  it('deletes nothing when a member that never started would block the rejoin', async () => {
    await create(3);
    const url = 'http://127.0.0.1:1';
    // etcd takes in nobody before its members have been connected for 5 s.
    await until('it is added', () =>
      fixture.etcdctl(clusterOf(clusters, id), 'member', 'add', 'n9', `--peer-urls=${url}`).catch(() => null),
    );
    await expect(clusters.replaceNode(id, 'n3')).rejects.toMatchObject({
      code: 'MEMBER_ELSEWHERE_AWAY',
      data: { url },
    });
    expect(await listed()).toMatch(/, n3, .*, false$/m);
  });

  it('counts a member that was added by hand while it runs, and deletes no node once it has stopped', async () => {
    await create(3);
    const etcdctl = (...args: string[]) => fixture.etcdctl(clusterOf(clusters, id), ...args);
    let hand = '';
    const outside = await planCluster({
      folder: etcd.folder,
      size: 1,
      flags: ({ peerPort }) => {
        hand = `n4=http://127.0.0.1:${peerPort}`;
        const ours = clusterOf(clusters, id).nodes.map(
          ({ name, peerPort }) => `${name}=http://127.0.0.1:${peerPort}`,
        );
        return [
          '--name=n4',
          `--initial-cluster=${[...ours, hand].join()}`,
          '--initial-cluster-state=existing',
        ];
      },
    });
    onTestFinished(() => outside.dispose());
    await until('it is added', () =>
      etcdctl('member', 'add', 'n4', hand.replace('n4', '--peer-urls')).catch(() => null),
    );
    outside.node('n1').start();
    await outside.healthy();

    expect(await clusters.addNode(id, true)).toBe('n5');
    await joined('n5');
    await clusters.removeNode(id, 'n5');
    await clusters.removeNode(id, 'n3');
    // Of the two voters that are left then, one runs elsewhere.
    await clusters.removeNode(id, 'n2');
    await clusters.addNode(id, true);
    await joined('n2');
    await clusters.addNode(id, true);
    await joined('n3');
    await outside.node('n1').kill();
    await expect(clusters.replaceNode(id, 'n3')).rejects.toMatchObject({ code: 'MEMBER_ELSEWHERE_AWAY' });
    expect(await listed()).toMatch(/, n3, .*, false$/m);
  }, 120_000);

  it('says that the only voter cannot leave', async () => {
    await create(1);
    await clusters.addNode(id, false);
    await joined('n2');
    await expect(clusters.removeNode(id, 'n1')).rejects.toMatchObject({ code: 'ONLY_VOTER' });
    await expect(clusters.replaceNode(id, 'n1')).rejects.toMatchObject({ code: 'ONLY_VOTER' });
  });

  it('replaces one node at a time, and deletes no running node while a voter is down', async () => {
    await create(4);
    const first = clusters.replaceNode(id, 'n1');
    await expect(clusters.replaceNode(id, 'n2'))
      .rejects.toMatchObject({ code: 'BUSY' })
      .finally(() => first);
    await joined('n1');
    await clusters.stopNode(id, 'n4');
    await leader(clusters, id, 'n4');
    for (const node of ['n1', 'n2', 'n3']) await nodeState(clusters, id, node, 'up');
    await expect(clusters.replaceNode(id, 'n3')).rejects.toMatchObject({ code: 'MEMBERS_NOT_CONNECTED' });
    expect(nodeOf(clusters, id, 'n3').state.kind).toBe('up');
  });

  if (compareMinors(etcd.version, '3.6') >= 0)
    it('replaces a node beside a learner where a flag allows two', async () => {
      await create(2, { tuning: { ...defaultTuning, extraFlags: ['--max-learners=2'] } });
      await clusters.addNode(id, false);
      await joined('n3');
      await clusters.replaceNode(id, 'n1');
      await joined('n1');
    });

  it('adds no learner before the record says that it is to vote', async () => {
    await create(2);
    await unsaved(() => expect(clusters.replaceNode(id, 'n2')).rejects.toThrow());
    expect(await listed()).not.toContain('true');
    await clusters.startNode(id, 'n2');
    await joined('n2');
    expect(await listed()).toMatch(/, n2, .*, false$/m);
  });
});
