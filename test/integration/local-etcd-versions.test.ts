import { cp, readFile, rename, rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { compareMinors, updateOf } from '../../src-shared/etcd/versions';
import { defaultTuning } from '../../src-shared/contract/local';
import { databaseOf } from '../../src-main/local/data/stored-versions';
import type { LocalClusters } from '../../src-main/local/local-clusters';
import { type EtcdFolder, etcdFolders, firstEtcd } from '../support/etcd/etcd';
import { droppedAfter } from '../support/etcd/other-version';
import { changesOf, stepsBetween, updatedTo } from '../support/etcd/upgrades';
import {
  allNodes,
  clusterOf,
  LocalFixture,
  nodeOf,
  nodeState,
  plan,
  startedCluster,
} from '../support/local-clusters';
import { until } from '../support/until';
import { forTest } from '../support/for-test';

const folders = etcdFolders();
const binaryOf = ({ folder }: EtcdFolder) => join(folder, 'etcd');

let fixture: LocalFixture;
let clusters: LocalClusters;

async function madeEmpty(
  etcd: EtcdFolder,
  size: number,
  extraFlags: readonly string[] = [],
): Promise<string> {
  fixture = await forTest(LocalFixture.make(etcd));
  for (const each of folders) fixture.versions.set(binaryOf(each), each.version);
  clusters = await fixture.open();
  const id = await startedCluster(
    clusters,
    plan(size, { tuning: { ...defaultTuning, extraFlags: [...extraFlags] } }),
  );
  await dataOf(id, etcd.version);
  return id;
}

async function made(...asked: Parameters<typeof madeEmpty>): Promise<string> {
  const id = await madeEmpty(...asked);
  await fixture.etcdctl(clusterOf(clusters, id), 'put', 'kept', 'yes');
  return id;
}

/** Waits until etcd says that its data is of that version. */
async function dataOf(id: string, version: string): Promise<void> {
  await until(
    () => `the data is of ${version}, not ${String(clusterOf(clusters, id).dataVersion)}`,
    () => clusterOf(clusters, id).dataVersion === version,
  );
}

/**
 * Runs `to` on the data of `from`, past Quorate's refusal, and returns whether it took the data over. etcd 3.7.5 does that with the
 * data of 3.4 and 3.5; 3.7.3 panics, and leaves the data as it was.
 */
async function forcedOnData(id: string, to: EtcdFolder, from: EtcdFolder): Promise<boolean> {
  fixture.versions.set(binaryOf(to), from.version);
  await clusters.setEtcd(id, binaryOf(to));
  await clusters.start(id);
  const areAll = (kind: string) => clusterOf(clusters, id).nodes.every(({ state }) => state.kind === kind);
  await until('all nodes serve, or all have ended', () => areAll('up') || areAll('exited'));
  const serves = areAll('up');
  if (serves) await dataOf(id, to.version.replace(/\.\d+$/, ''));
  fixture.versions.set(binaryOf(to), to.version);
  return serves;
}

/** Starts the cluster and expects what was written at first. */
async function servesAgain(id: string): Promise<void> {
  await clusters.start(id);
  await allNodes(clusters, id, 'up');
  expect(await fixture.etcdctl(clusterOf(clusters, id), 'get', 'kept')).toBe('kept\nyes\n');
}

/** Runs the cluster with each version after `from`, up to `to`, and expects its data each time. */
async function updateInSteps(id: string, from: EtcdFolder, to: EtcdFolder): Promise<void> {
  for (const step of stepsBetween(from, to)) {
    await clusters.stop(id);
    await clusters.setEtcd(id, binaryOf(step));
    await servesAgain(id);
    await dataOf(id, step.version);
    await updatedTo(clusterOf(clusters, id), step.version);
  }
}

describe('a change of etcd', () => {
  const etcd = firstEtcd();

  it.for(changesOf('free', 'advised').slice(-1))(
    'from %s to %s is undone by a backup of the data from before',
    { tags: ['long'] },
    async ([, , from, to]) => {
      const id = await made(from, 1);
      await clusters.stop(id);
      const data = join(nodeOf(clusters, id, 'n1').folder, 'data');
      await cp(data, `${data}.backup`, { recursive: true });
      await clusters.setEtcd(id, binaryOf(to));
      await servesAgain(id);
      await dataOf(id, to.version);
      await clusters.stop(id);
      await rm(data, { recursive: true });
      await rename(`${data}.backup`, data);
      clusters.lookAtData(id);
      expect(compareMinors(clusterOf(clusters, id).dataVersion ?? '', from.version)).toBe(0);
      await clusters.setEtcd(id, binaryOf(from));
      await servesAgain(id);
    },
  );

  it.for(changesOf('free', 'advised').slice(-1))(
    'from %s to %s offers no way back when it took place while the app was closed',
    { tags: ['long'] },
    async ([, , from, to]) => {
      const id = await made(from, 1);
      await clusters.stop(id);
      await clusters.setEtcd(id, binaryOf(to));
      const file = join(clusters.folderOf(id, null), 'cluster.json');
      const unaware = await readFile(file);
      await servesAgain(id);
      await dataOf(id, to.version);
      await fixture.close();
      await writeFile(file, unaware);
      clusters = await fixture.open();
      expect(clusterOf(clusters, id)).toMatchObject({ dataVersion: to.version, etcdBefore: null });
      expect([...fixture.users.value.keys()]).toEqual([binaryOf(to)]);
    },
  );

  const detours = changesOf('free', 'advised').flatMap(([, , from, over]) =>
    changesOf('free', 'advised').flatMap(([, , next, to]) =>
      next === over ? [[from.version, to.version, from, over, to] as const] : [],
    ),
  );
  it.for(detours)(
    'from %s to %s is refused while a node has missed the step between',
    { tags: ['long'] },
    async ([, , from, over, to]) => {
      const id = await made(from, 3);
      await updatedTo(clusterOf(clusters, id), from.version);
      await clusters.stop(id);
      await clusters.setEtcd(id, binaryOf(over));
      for (const name of ['n1', 'n2']) await clusters.startNode(id, name);
      for (const name of ['n1', 'n2']) await nodeState(clusters, id, name, 'up');
      await clusters.stop(id);
      // Since 3.6 the members say themselves that their data is still the old one.
      const code = over.version.startsWith('3.5.') ? 'ETCD_UPDATE_UNFINISHED' : 'ETCD_STEPWISE';
      await expect(clusters.setEtcd(id, binaryOf(to))).rejects.toMatchObject({ code });
      await updateInSteps(id, from, to);
    },
  );

  it.for(changesOf('free', 'advised'))(
    'from %s to %s keeps the data, and is for good',
    async ([, , from, to]) => {
      const id = await made(from, 3);
      await clusters.stop(id);
      await clusters.setEtcd(id, binaryOf(to));
      expect(clusterOf(clusters, id).etcdBefore).toEqual({ version: from.version, path: binaryOf(from) });
      expect(fixture.users.value.has(binaryOf(from))).toBe(true);
      expect(clusters.observer(id).state.value.rows.map(({ status }) => status)).toEqual([null, null, null]);
      await servesAgain(id);
      await dataOf(id, to.version);
      expect(clusterOf(clusters, id).etcdBefore).toBeNull();
      await clusters.stop(id);
      await expect(clusters.setEtcd(id, binaryOf(from))).rejects.toMatchObject({ code: 'ETCD_DOWNGRADE' });
    },
  );

  const from34To36 = changesOf('stepwise').filter(
    ([from, to]) => from.startsWith('3.4.') && to.startsWith('3.6.'),
  );
  it.for(from34To36)(
    'from %s to %s keeps a member that joined after the last write',
    { tags: ['long'] },
    async ([, , from, to]) => {
      const id = await made(from, 3);
      await clusters.replaceNode(id, 'n2');
      await until('n2 votes', () => nodeOf(clusters, id, 'n2').joins === null);
      await updateInSteps(id, from, to);
      const etcdctl = (...args: string[]) => fixture.etcdctl(clusterOf(clusters, id), ...args);
      expect(await etcdctl('role', 'list')).toBe('');
      expect(await etcdctl('get', 'kept', '--write-out=fields')).toContain('"Revision" : 2\n');
    },
  );

  it.for(from34To36)(
    'from %s to %s keeps a member that was still joining',
    { tags: ['long'] },
    async ([, , from, to]) => {
      const id = await made(from, 3);
      await clusters.replaceNode(id, 'n2');
      await clusters.killNode(id, 'n2');
      await updateInSteps(id, from, to);
    },
  );

  it.for(from34To36)(
    'from %s to %s keeps the members of a cluster that never had a key',
    { tags: ['long'] },
    async ([, , from, to]) => {
      const id = await madeEmpty(from, 3);
      const over = folders.find(({ version }) => version.startsWith('3.5.')) ?? to;
      for (const name of ['n1', 'n2', 'n3']) await clusters.stopNode(id, name);
      await expect(clusters.setEtcd(id, binaryOf(over))).rejects.toMatchObject({
        code: 'ETCD_UPDATE_TOO_EARLY',
      });
      for (const step of [from, over, to]) {
        await clusters.setEtcd(id, binaryOf(step));
        await clusters.start(id);
        await allNodes(clusters, id, 'up');
        await updatedTo(clusterOf(clusters, id), step.version);
        await clusters.stop(id);
      }
    },
  );

  it.for(from34To36)(
    'from %s to %s works for a single node with the restored data of three',
    { tags: ['long'] },
    async ([, , from, to]) => {
      const three = await made(from, 3);
      await clusters.stop(three);
      const id = await startedCluster(clusters, plan(1, { name: 'single' }));
      await clusters.restore(id, databaseOf(join(nodeOf(clusters, three, 'n1').folder, 'data')));
      await updateInSteps(id, from, to);
    },
  );

  it.for(changesOf('stepwise'))(
    'from %s to %s works by way of the versions between',
    { tags: ['long'] },
    async ([, , from, to]) => {
      await updateInSteps(await made(from, 3), from, to);
    },
  );

  it.for(changesOf('stepwise').slice(-1))(
    'from %s to %s is named as the reason why a node with an old backup cannot recover the cluster',
    async ([, , from, to]) => {
      const id = await made(from, 3);
      await clusters.stop(id);
      const data = join(nodeOf(clusters, id, 'n1').folder, 'data');
      await cp(data, `${data}.backup`, { recursive: true });
      await updateInSteps(id, from, to);
      await clusters.stop(id);
      await rm(data, { recursive: true });
      await rename(`${data}.backup`, data);
      await expect(clusters.recoverFrom(id, 'n1')).rejects.toMatchObject({ code: 'ETCD_STEPWISE' });
      expect(clusterOf(clusters, id).recoveryUndone).toBe(false);
      await clusters.recoverFrom(id, 'n2');
      await servesAgain(id);
    },
  );

  it.for(changesOf('stepwise').slice(-1))(
    'from %s to %s leaves a node as it is when it is to go back to a copy from before',
    { tags: ['long'] },
    async ([, , from, to]) => {
      const id = await made(from, 1);
      await clusters.stop(id);
      await clusters.onData(id, 'n1', 'keepCopy');
      await updateInSteps(id, from, to);
      await fixture.etcdctl(clusterOf(clusters, id), 'put', 'new', 'yes');
      const { state } = nodeOf(clusters, id, 'n1');
      const refusal = await clusters.onData(id, 'n1', 'useCopy').catch((error: unknown) => error);
      expect(nodeOf(clusters, id, 'n1').state).toEqual(state);
      expect(refusal).toMatchObject({ code: 'COPY_OTHER_VERSION' });
      expect(await fixture.etcdctl(clusterOf(clusters, id), 'get', 'new')).toBe('new\nyes\n');
    },
  );

  it.for(changesOf('free', 'advised').slice(-1))(
    'from %s to %s lets a node go back to a copy from before',
    { tags: ['long'] },
    async ([, , from, to]) => {
      const id = await made(from, 1);
      await clusters.stop(id);
      await clusters.onData(id, 'n1', 'keepCopy');
      await updateInSteps(id, from, to);
      await fixture.etcdctl(clusterOf(clusters, id), 'del', 'kept');
      await clusters.onData(id, 'n1', 'useCopy');
      await servesAgain(id);
    },
  );

  it.for(changesOf('stepwise'))(
    'from %s to %s is refused, and a record that has it anyway leads to the etcd that fits the data',
    async ([, , from, to]) => {
      const id = await made(from, 3);
      await clusters.stop(id);
      await expect(clusters.setEtcd(id, binaryOf(to))).rejects.toMatchObject({ code: 'ETCD_STEPWISE' });
      const isTakenOver = compareMinors(to.version, '3.7') === 0 && (await forcedOnData(id, to, from));
      await fixture.close();
      // Early builds allowed the change, and recorded no version of the data.
      const file = join(fixture.folder, id, 'cluster.json');
      const record = JSON.parse(await readFile(file, 'utf8')) as { etcd: object; dataVersion?: string };
      record.etcd = { path: binaryOf(to), version: to.version, executable: binaryOf(to) };
      delete record.dataVersion;
      await writeFile(file, JSON.stringify(record));
      clusters = await fixture.open();
      if (isTakenOver) {
        // etcd 3.4 would start on that data without a word.
        await expect(clusters.setEtcd(id, binaryOf(from))).rejects.toMatchObject({ code: 'ETCD_DOWNGRADE' });
      } else {
        await expect(clusters.start(id)).rejects.toMatchObject({ code: 'ETCD_STEPWISE' });
        await clusters.setEtcd(id, binaryOf(from));
      }
      await servesAgain(id);
    },
  );

  it.for([...changesOf('stepwise').slice(-1), ...changesOf('older').slice(-1)])(
    'a snapshot of %s is refused by %s, and the refusal is about the file',
    async ([, , from, to]) => {
      const id = await made(from, 1);
      await updatedTo(clusterOf(clusters, id), from.version);
      const path = join(fixture.folder, 'saved.db');
      await fixture.etcdctl(clusterOf(clusters, id), 'snapshot', 'save', path);
      await clusters.stop(id);
      const other = await clusters.create(plan(1, { name: 'other', etcdPath: binaryOf(to) }));
      await expect(clusters.lookAtSnapshot(other, path)).rejects.toMatchObject({
        code: 'SNAPSHOT_OF_OTHER_VERSION',
        data: { path, written: from.version.replace(/\.\d+$/, ''), version: to.version },
      });
    },
  );

  it.for(changesOf('older'))(
    'from %s down to %s is refused until etcd took its data back',
    async ([, , from, to]) => {
      const id = await made(from, 3);
      const isOneStep =
        compareMinors(from.version, '3.6') >= 0 && updateOf(to.version, from.version).kind !== 'stepwise';
      if (isOneStep) {
        await fixture.etcdctl(clusterOf(clusters, id), 'downgrade', 'enable', to.version);
        const [minor = ''] = /^\d+\.\d+/.exec(to.version) ?? [];
        await dataOf(id, minor);
      }
      await clusters.stop(id);
      const change = clusters.setEtcd(id, binaryOf(to));
      if (!isOneStep) await expect(change).rejects.toMatchObject({ code: 'ETCD_DOWNGRADE' });
      await change.catch(() => undefined);
      await servesAgain(id);
      expect(clusterOf(clusters, id).version).toBe(isOneStep ? to.version : from.version);
    },
  );

  const downgrades = changesOf('older').filter(
    ([from, to]) => compareMinors(from, '3.6') >= 0 && updateOf(to, from).kind !== 'stepwise',
  );
  it.for(downgrades.slice(-1))(
    'from %s down to %s lets no node join until the downgrade is cancelled',
    { tags: ['long'] },
    async ([, , from, to]) => {
      const id = await made(from, 3);
      const downgrade = async (isEnabled: boolean, ...words: string[]) => {
        await fixture.etcdctl(clusterOf(clusters, id), 'downgrade', ...words);
        await until('all members tell it', () =>
          clusters
            .observer(id)
            .state.value.rows.every(({ status }) => status?.downgrade?.enabled === isEnabled),
        );
      };
      await downgrade(true, 'enable', to.version);
      await dataOf(id, to.version.replace(/^(\d+\.\d+).*/, '$1'));
      await expect(clusters.addNode(id, true)).rejects.toMatchObject({ code: 'DOWNGRADE_ENABLED' });
      await expect(clusters.replaceNode(id, 'n1')).rejects.toMatchObject({ code: 'DOWNGRADE_ENABLED' });
      expect(clusterOf(clusters, id).nodes).toHaveLength(3);
      await allNodes(clusters, id, 'up');

      await downgrade(false, 'cancel');
      await dataOf(id, from.version);
      await nodeState(clusters, id, await clusters.addNode(id, true), 'up');
    },
  );

  it.for(downgrades)(
    'from %s down to %s lets nodes join once the members run the older one',
    { tags: ['long'] },
    async ([, , from, to]) => {
      const id = await made(from, 2);
      await fixture.etcdctl(clusterOf(clusters, id), 'downgrade', 'enable', to.version);
      await dataOf(id, to.version.replace(/^(\d+\.\d+).*/, '$1'));
      await clusters.stop(id);
      const database = databaseOf(join(clusterOf(clusters, id).folder, 'n1', 'data'));
      expect(await clusters.lookAtSnapshot(id, database)).toMatchObject({ isDowngrading: true });
      await expect(clusters.recoverFrom(id, 'n1')).rejects.toMatchObject({ code: 'RECOVERED_IN_PART' });
      await expect(clusters.start(id)).rejects.toMatchObject({ code: 'DOWNGRADE_ENABLED' });
      await clusters.stop(id);
      await clusters.setEtcd(id, binaryOf(to));
      await servesAgain(id);
    },
  );

  /** A program that claims to be the next minor version, and ends like an etcd that cannot read its data. */
  async function failing(): Promise<{ path: string; version: string }> {
    const path = join(fixture.folder, '.failing');
    await writeFile(path, '#!/bin/sh\necho "panic: unmarshal should never fail" >&2\nexit 2\n', {
      mode: 0o755,
    });
    const version = etcd.version.replace(/^3\.(\d+)\..*/, (_, minor: string) => `3.${Number(minor) + 1}.99`);
    fixture.versions.set(path, version);
    return { path, version };
  }

  it('to one that fails with the data is undone, with the flags that it did not know', async () => {
    const flag = droppedAfter(etcd.version);
    const id = await made(etcd, 1, [flag]);
    await clusters.stop(id);
    const { path, version } = await failing();
    await clusters.setEtcd(id, path);
    await clusters.start(id);
    await nodeState(clusters, id, 'n1', 'exited');
    // Neither a failed start nor a start of the app forgets what the data is.
    await fixture.close();
    clusters = await fixture.open();
    const before = { version: etcd.version, path: fixture.binary };
    expect(clusterOf(clusters, id)).toMatchObject({ version, dataVersion: etcd.version, etcdBefore: before });
    await clusters.setEtcd(id, before.path);
    expect(clusterOf(clusters, id)).toMatchObject({ etcdBefore: null, tuning: { extraFlags: [flag] } });
    await servesAgain(id);
  });

  it('that the system makes by putting another one at its path is refused', async () => {
    const id = await made(etcd, 1);
    await clusters.stop(id);
    fixture.versions.set(fixture.binary, '3.99.0');
    await expect(clusters.start(id)).rejects.toMatchObject({ code: 'ETCD_STEPWISE' });
    expect(clusterOf(clusters, id).nodes[0]?.state).toMatchObject({ kind: 'failed' });
    fixture.versions.delete(fixture.binary);
    await servesAgain(id);
  });
});
