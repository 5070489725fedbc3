import { readFileSync } from 'node:fs';
import { readdir, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { afterAll, beforeAll, beforeEach, expect, it } from 'vitest';
import type { Cluster } from '../../../src-shared/contract/local';
import type { ClusterNode } from '../../../src-shared/contract/nodes';
import { takenPort } from '../../../src-main/local/process/ports';
import type { LocalClusters } from '../../../src-main/local/local-clusters';
import { bundleEngine, EngineProcess } from '../../support/engine-process';
import { allNodes, clusterOf, LocalFixture, nodeState } from '../../support/local-clusters';
import { type LocalTask, localTasks } from '../../support/local-tasks';
import { until } from '../../support/until';
import { forTest } from '../../support/for-test';

/** A change of the members waits until they have been connected for 5 s, and some make two. */
const WHOLE_WITHIN_MS = 60_000;

let bundle: Awaited<ReturnType<typeof bundleEngine>>;
let fixture: LocalFixture;
beforeAll(async () => {
  bundle = await bundleEngine();
});
afterAll(() => bundle.dispose());
beforeEach(async () => {
  fixture = await forTest(LocalFixture.make());
});

/** Kills an app in the middle of a task, as soon as the cluster is like that, and starts the next one. */
async function killedWhile(task: LocalTask, isLike: (cluster: Cluster) => boolean) {
  const engine = EngineProcess.start(bundle.file, fixture, task);
  await engine.state(
    `the app begins to ${task}`,
    ({ clusters: [cluster] }) => cluster?.name === task && isLike(cluster),
  );
  await engine.crash();
  const clusters = await fixture.open();
  const id = clusters.state.value.clusters[0]?.id ?? '';
  return { clusters, id };
}

const is = (name: string, fits: (node: ClusterNode) => boolean) => (cluster: Cluster) =>
  cluster.nodes.some((node) => node.name === name && fits(node));

/** Waits until these nodes are all members, vote and are up; `again` is what a user does until then. */
async function whole(
  clusters: LocalClusters,
  id: string,
  names: readonly string[],
  again: () => Promise<void> = () => clusters.start(id),
): Promise<void> {
  await until(
    () => `all vote: ${JSON.stringify(clusterOf(clusters, id).nodes)}`,
    async () => {
      const { nodes } = clusterOf(clusters, id);
      const { list, leader } = clusters.observer(id).state.value;
      const areUp = nodes.every(({ state, joins }) => state.kind === 'up' && joins === null);
      const voters = list?.flatMap(({ name, isLearner }) => (isLearner ? [] : name));
      const areMembers = voters?.toSorted().join() === names.join();
      if (areUp && areMembers && leader && nodes.length === names.length) return true;
      await again().catch(() => undefined);
      return false;
    },
    { deadlineMs: WHOLE_WITHIN_MS, everyMs: 500 },
  );
}

/** Ends the app. Then no proxy listens for a node any more; the fixture looks for processes. */
async function closed(clusters: LocalClusters, id: string): Promise<void> {
  const ports = clusterOf(clusters, id).nodes.flatMap(({ clientPort, peerPort }) => [clientPort, peerPort]);
  await fixture.close();
  expect(await takenPort(ports, { reserved: new Map() })).toBeNull();
}

const THREE = ['n1', 'n2', 'n3'];

it.each(['split', 'slow down a link', 'throttle a link', 'let a link flap'] as const)(
  'a fault lasts until it is healed after the app was killed once it was to %s',
  async (task) => {
    const isSaved = ({ folder }: Cluster) =>
      readFileSync(join(folder, 'cluster.json'), 'utf8').includes('"fault"');
    const { clusters, id } = await killedWhile(task, isSaved);
    expect(clusterOf(clusters, id).faults).toHaveLength(1);
    await clusters.heal(id, null);
    await allNodes(clusters, id, 'up');
    await whole(clusters, id, THREE);
    await closed(clusters, id);
  },
);

it('a node is still shown as paused after the app was killed, and goes on', async () => {
  const { clusters, id } = await killedWhile(
    'pause n1',
    is('n1', ({ state }) => state.kind === 'paused'),
  );
  await nodeState(clusters, id, 'n1', 'paused');
  await clusters.resumeNode(id, 'n1');
  await whole(clusters, id, THREE);
  await closed(clusters, id);
});

it('a node that was paused for a copy runs again after the app was killed', async () => {
  const { clusters, id } = await killedWhile(
    'copy the data of n3',
    is('n3', ({ state }) => state.kind === 'paused'),
  );
  await allNodes(clusters, id, 'up');
  await closed(clusters, id);
});

it('a node can start again after its disk failed and the app was killed', async () => {
  const { clusters, id } = await killedWhile(
    'fail the disk of n3',
    is('n3', ({ state }) => state.kind === 'exited'),
  );
  await nodeState(clusters, id, 'n3', 'exited');
  await whole(clusters, id, THREE);
  await closed(clusters, id);
});

it('all know where a node is after the app was killed while it got other ports', async () => {
  const { clusters, id } = await killedWhile('give n3 other ports', ({ nodes }) =>
    nodes.some(({ name, clientPort }) => name === 'n3' && clientPort !== (nodes[1]?.clientPort ?? 0) + 2),
  );
  await whole(clusters, id, THREE);
  const { peerPort } = clusterOf(clusters, id).nodes[2] ?? {};
  await until('n1 knows its address', async () => {
    const cluster = clusterOf(clusters, id);
    const list = await fixture.etcdctl({ ...cluster, nodes: cluster.nodes.slice(0, 1) }, 'member', 'list');
    return list.includes(`http://127.0.0.1:${peerPort}`);
  });
  await closed(clusters, id);
});

const startsAnew = ({ state, joins }: ClusterNode) => state.kind === 'starting' && joins !== null;
const isNotUp = ({ state }: ClusterNode) => state.kind !== 'up';

it('a node that starts is a member after the app was killed', { timeout: 2 * WHOLE_WITHIN_MS }, async () => {
  const { clusters, id } = await killedWhile(
    'add a node',
    is('n4', ({ state }) => state.kind === 'starting'),
  );
  await whole(clusters, id, [...THREE, 'n4']);
  await closed(clusters, id);
});

it.each([
  ['promote n4', is('n4', ({ joins }) => joins === 'voter'), [...THREE, 'n4']],
  // By then it is no member any more, and still has its data.
  ['remove n3', is('n3', isNotUp), ['n1', 'n2']],
  ['replace n3', is('n3', isNotUp), THREE],
] as const)(
  'the same again completes it after the app was killed while it was to %s',
  { timeout: 2 * WHOLE_WITHIN_MS },
  async (task, isLike, left) => {
    const { clusters, id } = await killedWhile(task, isLike);
    // Once it has worked, another "replace" would take out the node that is joining.
    let isRepeated = false;
    await whole(clusters, id, left, async () => {
      if (!isRepeated) await localTasks[task](clusters, id);
      isRepeated = true;
    });
    await closed(clusters, id);
  },
);

it.each([
  ['recover from n2', 'before the new cluster serves', is('n2', ({ state }) => state.kind === 'starting')],
  ['restore a snapshot', 'before the new cluster serves', is('n1', ({ state }) => state.kind === 'starting')],
  ['recover from n2', 'while the others join', is('n1', startsAnew)],
  ['restore a snapshot', 'while the others join', is('n2', startsAnew)],
] as const)(
  'a cluster is whole after the app was killed while it was to %s, %s',
  { timeout: 2 * WHOLE_WITHIN_MS },
  async (task, when, isLike) => {
    const { clusters, id } = await killedWhile(task, isLike);
    if (when !== 'while the others join')
      await until('the user is told', () => clusterOf(clusters, id).recoveryUndone);
    await whole(clusters, id, THREE);
    expect(clusterOf(clusters, id).recoveryUndone).toBe(false);
    const folders = await Promise.all(clusterOf(clusters, id).nodes.map(({ folder }) => readdir(folder)));
    // What the nodes had before is back, or kept.
    const aside = folders.flat().filter((name) => /^data-\d+$/.test(name));
    expect(folders.flat()).not.toContain('data.unfinished');
    expect(aside).toHaveLength(when === 'while the others join' ? 3 : 0);
    // A copy is offered only while its cluster is the one that runs.
    const hasCopy = task === 'restore a snapshot' && when !== 'while the others join';
    expect(clusterOf(clusters, id).nodes.some(({ copiedAt }) => copiedAt !== null)).toBe(hasCopy);
    await closed(clusters, id);
  },
);

it.skipIf(process.platform === 'win32')(
  'the tool that restores a snapshot ends with a killed app, and its files are deleted',
  async () => {
    const { folder, etcd } = fixture;
    const script = (name: string, text: string) =>
      writeFile(join(folder, name), `#!/bin/sh\n${text}\n`, { mode: 0o755 });
    await script('etcd', `exec '${fixture.binary}' "$@"`);
    // As with a file of gigabytes.
    for (const tool of ['etcdctl', 'etcdutl'])
      await script(
        tool,
        'case "$*" in *--help*) echo --data-dir; exit;; esac; mkdir "$(echo "$*" | grep -o "/[^ ]*data.unfinished")"; while sleep 1; do :; done',
      );
    const restores = async () =>
      (await fixture.processes()).some(({ command }) => JSON.stringify(command).includes('data.unfinished'));
    const engine = EngineProcess.start(
      bundle.file,
      { folder, etcd, binary: join(folder, 'etcd') },
      'restore a snapshot',
    );
    await until('the tool runs', restores).finally(() => engine.crash());
    const [cluster] = (await fixture.open()).state.value.clusters;
    await until('the tool has ended', async () => !(await restores()));
    const left = await readdir(cluster?.folder ?? '', { recursive: true });
    expect(left.filter((path) => /(?:restoring\.db|data\.unfinished)$/.test(path))).toEqual([]);
  },
);

it.each(['delete the data of n3', 'start n3 on an older copy'] as const)(
  'a node can be replaced after the app was killed while it was to %s',
  { timeout: 2 * WHOLE_WITHIN_MS },
  async (task) => {
    const { clusters, id } = await killedWhile(
      task,
      is('n3', ({ state }) => state.kind === 'crashed'),
    );
    const replaced = () => clusters.replaceNode(id, 'n3').then(() => true);
    await until('n3 is replaced', replaced, { deadlineMs: WHOLE_WITHIN_MS, everyMs: 500 });
    await whole(clusters, id, THREE);
    await closed(clusters, id);
  },
);
