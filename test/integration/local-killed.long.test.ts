import { mkdir, readdir, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { afterAll, beforeAll, beforeEach, expect, it } from 'vitest';
import { pause } from '../../src-main/base/live';
import { RecordStore } from '../../src-main/local/record/record-store';
import { defaultTuning } from '../../src-shared/contract/local';
import { bundleEngine, EngineProcess } from '../support/engine-process';
import { LocalFixture } from '../support/local-clusters';
import { forTest } from '../support/for-test';

/** When the app is killed after it began its work. Deleting takes about 20 ms. Milliseconds. */
const KILLS = [0, 2, 4, 6, 8, 10, 13, 16, 20, 30];
const NAMES = ['n1', 'n2', 'n3'];
const FILES_OF_A_NODE = 50;
/** Starting that many apps takes a while on a small machine. Milliseconds. */
const LIMIT_MS = 180_000;
const ID = 'ab';

let bundle: Awaited<ReturnType<typeof bundleEngine>>;
let fixture: LocalFixture;
beforeAll(async () => {
  bundle = await bundleEngine();
});
afterAll(() => bundle.dispose());
beforeEach(async () => {
  fixture = await forTest(LocalFixture.make());
});

/** A cluster of three that is stopped, with files in the place of its data. */
async function place(): Promise<void> {
  const store = await RecordStore.open(fixture.folder);
  await store.write({
    id: ID,
    name: 'local',
    createdAt: '2026-11-23T17:00:00.000Z',
    etcd: { path: fixture.binary, version: fixture.etcd.version, executable: fixture.binary },
    tuning: defaultTuning,
    keepRunning: false,
    security: 'none',
    nodes: NAMES.map((name, index) => ({
      name,
      clientPort: 2379 + 2 * index,
      peerPort: 2380 + 2 * index,
      fate: { kind: 'stopped' },
      logOffset: 0,
    })),
  });
  for (const name of NAMES) {
    const snap = join(store.folderOf(ID), name, 'data', 'snap');
    await mkdir(snap, { recursive: true });
    for (let index = 0; index < FILES_OF_A_NODE; index++) await writeFile(join(snap, `${index}`), '');
  }
}

/** Kills an app that does that, so long after it began. */
async function killed(task: 'delete' | 'change etcd', busy: boolean, afterMs: number): Promise<void> {
  const engine = EngineProcess.start(bundle.file, fixture, task);
  await engine.state(`the app does its work: ${task}`, ({ clusters }) => {
    const [cluster] = clusters;
    return busy ? cluster?.busy === 'deleting' : cluster?.etcdPath.startsWith('/opt/') === true;
  });
  await pause(afterMs);
  await engine.crash();
}

async function files(): Promise<string[]> {
  return (await readdir(fixture.folder, { recursive: true })).filter((name) => /\/\d+$/.test(name));
}

it(
  'an app that is killed while it deletes a cluster leaves all of it, in the list, or nothing',
  { timeout: LIMIT_MS },
  async () => {
    let wasDeleted = false;
    // A slow machine gets more and more time, until one deletion has gone through.
    for (let round = 0; round < KILLS.length || !wasDeleted; round++) {
      await place();
      await killed('delete', true, KILLS[round] ?? 60 * 2 ** (round - KILLS.length));
      const { clusters, unreadable } = (await fixture.open()).state.value;
      await fixture.close();
      const isListed = clusters.some(({ id }) => id === ID);
      expect(unreadable).toEqual([]);
      expect(await files()).toHaveLength(isListed ? NAMES.length * FILES_OF_A_NODE : 0);
      if (!isListed) expect(await readdir(fixture.folder)).toEqual([]);
      wasDeleted ||= !isListed;
    }
  },
);

it(
  'an app that is killed while it changes the etcd of a cluster leaves one or the other',
  { timeout: LIMIT_MS },
  async () => {
    await place();
    for (const afterMs of KILLS) {
      await killed('change etcd', false, afterMs);
      const { clusters, unreadable } = (await fixture.open()).state.value;
      await fixture.close();
      expect(unreadable).toEqual([]);
      const [cluster] = clusters;
      expect(cluster?.id).toBe(ID);
      // What is shown is saved a moment later, so the first kill may find what was there before.
      expect([fixture.binary, '/opt/one/etcd', '/opt/two/etcd']).toContain(cluster?.etcdPath);
      expect(await files()).toHaveLength(NAMES.length * FILES_OF_A_NODE);
    }
  },
);
