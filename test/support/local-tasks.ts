import { symlink, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import type { LinkFault, LinkTrouble } from '../../src-shared/contract/links';
import { silentLog } from '../../src-main/base/log';
import { Jobs } from '../../src-main/jobs/jobs';
import type { LocalClusters } from '../../src-main/local/local-clusters';
import { until } from './until';

type Task = (clusters: LocalClusters, id: string) => Promise<unknown>;

const nodesOf = (clusters: LocalClusters) => clusters.state.value.clusters[0]?.nodes ?? [];
const disturb =
  (fault: LinkFault): Task =>
  (clusters, id) =>
    clusters.disturb(id, fault);
const link = (trouble: LinkTrouble) =>
  disturb({ kind: 'link', from: 'n1', to: 'n2', bothWays: true, trouble });

/** What can be done to a cluster of three nodes that are up. An app is killed in the middle of it. */
export const localTasks = {
  split: disturb({ kind: 'split', groups: [['n1'], ['n2', 'n3']] }),
  'slow down a link': link({ kind: 'slow', delayMs: 500, jitterMs: 0, bytesPerSecond: null }),
  'throttle a link': link({ kind: 'slow', delayMs: 0, jitterMs: 0, bytesPerSecond: 1000 }),
  'let a link flap': link({ kind: 'flap', upMs: 500, downMs: 500 }),
  'pause n1': (clusters, id) => clusters.pauseNode(id, 'n1'),
  'fail the disk of n3': async (clusters, id) => {
    await clusters.onData(id, 'n3', 'failDisk');
    // An election is a write, and one of the two does not lead yet.
    // If n3 leads, it ends before it answers.
    for (const node of ['n1', 'n2']) await clusters.moveLeader(id, node).catch(() => undefined);
  },
  'delete the data of n3': (clusters, id) => clusters.onData(id, 'n3', 'lose'),
  'copy the data of n3': async (clusters, id) => {
    // With these files the copy takes long enough to be interrupted.
    const data = join(nodesOf(clusters)[2]?.folder ?? '', 'data');
    for (let index = 0; index < 2000; index++) await writeFile(join(data, `${index}`), '');
    await clusters.onData(id, 'n3', 'keepCopy');
  },
  'start n3 on an older copy': async (clusters, id) => {
    await clusters.onData(id, 'n3', 'keepCopy');
    await clusters.onData(id, 'n3', 'useCopy');
  },
  'give n3 other ports': (clusters, id) =>
    clusters.moveNode(id, 'n3', (nodesOf(clusters)[2]?.clientPort ?? 0) + 2),
  'add a node': (clusters, id) => clusters.addNode(id, true),
  'promote n4': async (clusters, id) => {
    if (nodesOf(clusters).length === 3) await clusters.addNode(id, false);
    await until('it is a learner', () =>
      nodesOf(clusters).some(({ name, joins, state }) => name === 'n4' && !joins && state.kind === 'up'),
    );
    clusters.promoteNode(id, 'n4');
  },
  'remove n3': (clusters, id) => clusters.removeNode(id, 'n3'),
  'replace n3': (clusters, id) => clusters.replaceNode(id, 'n3'),
  'recover from n2': (clusters, id) => clusters.stop(id).then(() => clusters.recoverFrom(id, 'n2')),
  'restore a snapshot': async (clusters, id) => {
    await clusters.onData(id, 'n1', 'keepCopy');
    const folder = nodesOf(clusters)[0]?.folder ?? '';
    await clusters.restore(id, join(folder, 'data-copy', 'member', 'snap', 'db'));
  },
  'upgrade etcd': async (clusters, id) => {
    const { folder = '', etcdPath: own = '', version = '' } = clusters.state.value.clusters[0] ?? {};
    const etcdPath = join(folder, 'other-etcd');
    await symlink(own, etcdPath);
    await clusters.rollEtcd(id, { etcdPath, version }, { jobs: new Jobs({ log: silentLog }) });
  },
} satisfies Record<string, Task>;

export type LocalTask = keyof typeof localTasks;
