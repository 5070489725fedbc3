import { cp, readFile, rename, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { Failure } from '../../../src-main/base/failure';
import { missingData } from '../../../src-main/local/data/missing-data';
import type { LocalClusters } from '../../../src-main/local/local-clusters';
import { RecordStore } from '../../../src-main/local/record/record-store';
import { Recovery } from '../../../src-main/local/recovery/recovery';
import {
  allNodes,
  clusterOf,
  leader,
  LocalFixture,
  nodeOf,
  plan,
  startedCluster,
} from '../../support/local-clusters';
import { forTest } from '../../support/for-test';
import { until } from '../../support/until';

let fixture: LocalFixture;
let clusters: LocalClusters;
let id: string;
beforeEach(async () => {
  fixture = await forTest(LocalFixture.make());
  clusters = await fixture.open();
});
afterEach(() => void vi.restoreAllMocks());

const etcdctl = (...args: string[]) => fixture.etcdctl(clusterOf(clusters, id), ...args);
const keys = async () => (await etcdctl('get', '', '--prefix', '--keys-only')).split(/\n+/).filter(Boolean);
async function create(size: number): Promise<void> {
  id = await startedCluster(clusters, plan(size));
  await leader(clusters, id);
  await etcdctl('put', 'before', '');
}
async function start(): Promise<void> {
  await clusters.start(id);
  await allNodes(clusters, id, 'up');
  await leader(clusters, id);
}

it('a restore that cannot be saved at its end is undone at once, and not at a later start of the app', async () => {
  await create(2);
  const file = join(fixture.folder, 'saved.db');
  const one = { ...clusterOf(clusters, id), nodes: [nodeOf(clusters, id, 'n1')] };
  await fixture.etcdctl(one, 'snapshot', 'save', file);
  await etcdctl('put', 'later', '');

  const write = Reflect.get(RecordStore.prototype, 'write');
  let liesAside = false;
  const full = vi.spyOn(RecordStore.prototype, 'write').mockImplementation(function (
    this: RecordStore,
    record,
  ) {
    if (liesAside && record.aside === undefined) {
      full.mockRestore();
      throw new Failure('DISK_FULL', { path: this.folder });
    }
    liesAside = record.aside !== undefined;
    return write.call(this, record);
  });
  await expect(clusters.restore(id, file)).rejects.toMatchObject({ code: 'DISK_FULL' });

  await start();
  await etcdctl('put', 'after', '');
  await fixture.close();
  clusters = await fixture.open();
  await start();
  expect(await keys()).toEqual(['after', 'before', 'later']);
});

it('data that could not be put back when the app started is put back before its nodes start', async () => {
  await create(1);
  const { folder } = nodeOf(clusters, id, 'n1');
  const record = join(clusterOf(clusters, id).folder, 'cluster.json');
  await fixture.close();
  const since = '20260102030405';
  await rename(join(folder, 'data'), join(folder, `data-${since}`));
  await writeFile(record, JSON.stringify({ ...JSON.parse(await readFile(record, 'utf8')), aside: since }));
  vi.spyOn(Recovery.prototype, 'undoUnfinished').mockRejectedValueOnce(new Error('busy'));
  clusters = await fixture.open();
  await start();
  expect(await keys()).toEqual(['before']);
});

it('writes that a node took after the app was killed in a restore can still be restored', async () => {
  await create(1);
  const data = join(nodeOf(clusters, id, 'n1').folder, 'data');
  const record = join(clusterOf(clusters, id).folder, 'cluster.json');
  const since = '20260102030405';
  await clusters.stop(id);
  await cp(data, `${data}-${since}`, { recursive: true });
  await start();
  await etcdctl('put', 'meanwhile', '');
  await fixture.close();
  await writeFile(record, JSON.stringify({ ...JSON.parse(await readFile(record, 'utf8')), aside: since }));

  clusters = await fixture.open();
  await expect.poll(() => clusterOf(clusters, id)).toMatchObject({ recoveryUndone: true, busy: null });
  await start();
  expect(await keys()).toEqual(['before']);
  await clusters.restore(id, join(`${data}-${since}-undone`, 'member', 'snap', 'db'));
  expect(await keys()).toEqual(['before', 'meanwhile']);
});

it('a cluster comes back from a node that ended while it joined, before it was known to be a learner', async () => {
  await create(1);
  const joiner = await clusters.addNode(id, false);
  await expect.poll(() => nodeOf(clusters, id, joiner)).toMatchObject({ joins: null, isLearner: true });
  const file = join(clusterOf(clusters, id).folder, 'cluster.json');
  await fixture.close();
  await writeFile(file, (await readFile(file, 'utf8')).replace(/"isLearner": *true/, '"joins": "voter"'));
  clusters = await fixture.open();
  expect(nodeOf(clusters, id, joiner).joins).toBe('voter');
  await clusters.recoverFrom(id, joiner);
  await allNodes(clusters, id, 'up');
  expect(await keys()).toEqual(['before']);
});

it('a node that has created its files but received no keys does not count as a copy, and a recovery refuses it', async () => {
  await create(1);
  const trouble = { kind: 'slow', delayMs: 1500, jitterMs: 0, bytesPerSecond: null } as const;
  const joiner = await clusters.addNode(id, true);
  await clusters.disturb(id, { kind: 'link', from: 'n1', to: joiner, bothWays: true, trouble });
  const data = join(nodeOf(clusters, id, joiner).folder, 'data');
  await until('it has files', () => missingData(data) === null);
  await clusters.killNode(id, joiner);
  await clusters.stop(id);
  expect(nodeOf(clusters, id, joiner).awaitsData).toBe(true);
  await expect(clusters.recoverFrom(id, joiner)).rejects.toMatchObject({ code: 'NODE_NO_DATA_YET' });
  await start();
  expect(nodeOf(clusters, id, joiner).awaitsData).toBeUndefined();
  expect(await keys()).toEqual(['before']);
});

it('a restore is in the record before a node stops, so the next app knows of it after a kill', async () => {
  await create(1);
  const file = join(fixture.folder, 'saved.db');
  await etcdctl('snapshot', 'save', file);
  const write = vi.spyOn(RecordStore.prototype, 'write');
  await clusters.restore(id, file);
  const first = write.mock.calls.map(([record]) => record).find(({ aside }) => aside !== undefined);
  expect(first?.nodes[0]?.fate).toEqual({ kind: 'running' });
});
