import { execFileSync } from 'node:child_process';
import {
  copyFile,
  cp,
  lstat,
  mkdir,
  readdir,
  readFile,
  rename,
  rm,
  symlink,
  writeFile,
} from 'node:fs/promises';
import { basename, join } from 'node:path';
import { beforeEach, describe, expect, it, vi } from 'vitest';
import { Failure } from '../../src-main/base/failure';
import { portIsFree } from '../../src-main/local/process/ports';
import { RecordStore } from '../../src-main/local/record/record-store';
import {
  allNodes,
  clusterOf,
  LocalFixture,
  nodeOf,
  pidOf,
  plan,
  startedCluster,
} from '../support/local-clusters';
import { until } from '../support/until';
import { forTest } from '../support/for-test';

const samples = join(__dirname, '../../src-main/local/record/samples');

describe('the record of a cluster', () => {
  let fixture: LocalFixture;
  beforeEach(async () => {
    fixture = await forTest(LocalFixture.make());
  });

  /** Creates the folder of a cluster with a sample record of some app version. */
  async function place(id: string, sample: string): Promise<string> {
    const folder = join(fixture.folder, id);
    await mkdir(folder);
    await copyFile(join(samples, sample), join(folder, 'cluster.json'));
    return folder;
  }

  it('that a newer app wrote is listed as that, and left as it is while others come and go', async () => {
    const folder = await place('e757cbb8', 'cluster-v99.json');
    const file = join(folder, 'cluster.json');
    const before = await readFile(file);
    const clusters = await fixture.open();
    const id = await startedCluster(clusters, plan(1));
    await clusters.remove(id, 'local');
    const problem = { kind: 'newer', version: 99, known: 4 };
    expect(clusters.state.value).toEqual({ clusters: [], unreadable: [{ folder, problem, nodes: [] }] });
    await expect(clusters.remove('e757cbb8', '')).rejects.toMatchObject({ code: 'NOT_FOUND' });
    await fixture.close();
    expect(await readFile(file)).toEqual(before);
    expect(await readdir(folder)).toEqual(['cluster.json']);
    expect(await readdir(fixture.folder)).toEqual(['e757cbb8']);
  });

  it('that an older app wrote brings back all that it knew of its cluster', async () => {
    await place('e757cbb8', 'cluster-v1-all-settings.json');
    await place('b32aa0a8', 'cluster-v1-first-apps.json');
    const clusters = await fixture.open();
    expect(clusters.state.value.unreadable).toEqual([]);
    expect(clusterOf(clusters, 'e757cbb8')).toMatchObject({
      name: 'Café five',
      version: '3.6.16',
      keepRunning: true,
      tuning: { heartbeatMs: 50, autoCompaction: { mode: 'periodic', retention: '1h' } },
      nodes: [
        { name: 'n1', clientPort: 22147, state: { kind: 'exited', how: 'missed' } },
        { name: 'n2', state: { kind: 'crashed', signal: 'SIGKILL', byUs: true } },
        { name: 'n3', state: { kind: 'crashed', signal: 'SIGKILL', byUs: false } },
        { name: 'n4', state: { kind: 'stopped' } },
        { name: 'n5', state: { kind: 'crashed', signal: 'SIGTERM' } },
      ],
    });
    expect(clusterOf(clusters, 'b32aa0a8').nodes).toMatchObject([
      { state: { kind: 'exited', code: null } },
      { state: { kind: 'exited', code: 1 } },
      { state: { kind: 'exited', code: null } },
    ]);
  });

  /** A cluster that runs although no app does, with a record that is then damaged. */
  async function damagedAndRunning(keeps: boolean) {
    const before = await fixture.open();
    const id = await startedCluster(before, plan(3, { name: keeps ? 'kept' : 'local' }));
    await before.setKeepRunning(id, true);
    const pids = clusterOf(before, id).nodes.map(pidOf);
    await fixture.close();
    const file = join(fixture.folder, id, 'cluster.json');
    const text = (await readFile(file, 'utf8')).replace('"id"', 'id');
    await writeFile(file, text.replace('"keepRunning": true', `"keepRunning": ${String(keeps)}`));
    const clusters = await fixture.open();
    const folder = join(fixture.folder, id);
    expect(clusters.state.value.unreadable.filter((each) => each.folder === folder)).toMatchObject([
      { problem: { kind: 'damaged' }, nodes: pids.map((pid, index) => ({ name: `n${index + 1}`, pid })) },
    ]);
    return { clusters, folder };
  }

  it('that is damaged while its nodes run still shows and stops them', async () => {
    const { clusters, folder } = await damagedAndRunning(false);
    process.kill(clusters.state.value.unreadable[0]?.nodes[0]?.pid ?? 0, 'SIGKILL');
    await until('one is seen to end', () => clusters.state.value.unreadable[0]?.nodes.length === 2);
    await clusters.stopUnreadable(folder);
    expect(clusters.state.value.unreadable).toMatchObject([{ folder, nodes: [] }]);
    expect(await fixture.processes()).toEqual([]);
    await expect(clusters.stopUnreadable('elsewhere')).rejects.toMatchObject({ code: 'NOT_FOUND' });
  });

  it(
    'that is damaged still ends its nodes at the close after its folder was taken away',
    { tags: ['long'] },
    async () => {
      const { clusters, folder } = await damagedAndRunning(true);
      await rename(folder, join(fixture.folder, '.away'));
      await clusters.reload();
      await fixture.close();
      expect(await fixture.processes()).toEqual([]);
    },
  );

  it('that was damaged brings its cluster back once it is repaired, with the nodes that still run', async () => {
    const { clusters, folder } = await damagedAndRunning(false);
    await expect(clusters.reload()).resolves.toBe(1);
    expect(clusters.state.value).toMatchObject({ clusters: [], unreadable: [{ nodes: [{}, {}, {}] }] });
    const file = join(folder, 'cluster.json');
    await writeFile(file, (await readFile(file, 'utf8')).replace('id:', '"id":'));
    const other = await clusters.create({ ...plan(1), name: 'other' });
    await expect(clusters.reload()).resolves.toBe(0);
    expect(clusters.state.value).toMatchObject({ clusters: [{ id: other }, {}], unreadable: [] });
    await allNodes(clusters, basename(folder), 'up');
  });

  it('that is damaged keeps its name from other clusters', async () => {
    const file = join(await place('e757cbb8', 'cluster-v1-all-settings.json'), 'cluster.json');
    const text = (await readFile(file, 'utf8')).replace('Café five', 'Demo-1');
    await writeFile(file, text.replace('"id"', 'id'));
    await place('b32aa0a8', 'cluster-v1-first-apps.json');
    const clusters = await fixture.open();
    expect((await clusters.suggest(1)).name).toBe('demo-2');
    const taken = { code: 'NAME_TAKEN', data: { name: 'demo-1' } };
    await expect(clusters.create(plan(1, { name: 'demo-1' }))).rejects.toMatchObject(taken);
    await expect(clusters.rename('b32aa0a8', 'demo-1')).rejects.toMatchObject(taken);
  });

  it('that comes back after a new cluster got its name gets a number', async () => {
    const before = await fixture.open();
    const id = await before.create(plan(1));
    await fixture.close();
    const [folder, away] = [join(fixture.folder, id), join(fixture.folder, '.away')];
    await rename(folder, away);
    const clusters = await fixture.open();
    await clusters.create(plan(1, { name: 'Local' }));
    await rename(away, folder);
    await clusters.reload();
    expect(clusters.state.value.clusters.map(({ name }) => name)).toEqual(['Local', 'local-2']);
    await fixture.close();
    const again = await fixture.open();
    expect(clusterOf(again, id).name).toBe('local-2');
  });

  it('that is damaged keeps its ports from other clusters', async () => {
    const before = await fixture.open();
    const id = await before.create(plan(1));
    const { clientPort, peerPort } = nodeOf(before, id, 'n1');
    await fixture.close();
    const file = join(fixture.folder, id, 'cluster.json');
    await writeFile(file, (await readFile(file, 'utf8')).replace('"id"', 'id'));
    const clusters = await fixture.open();
    for (const port of [clientPort, peerPort])
      await expect(clusters.create(plan(1, { name: 'other', firstPort: port }))).rejects.toMatchObject({
        code: 'PORT_TAKEN',
        data: { port, by: 'local' },
      });
  });

  /** A stopped cluster whose record is put back after `other`, which runs, got its ports. */
  async function withSamePorts() {
    const before = await fixture.open();
    const id = await startedCluster(before, plan(3));
    const firstPort = nodeOf(before, id, 'n1').clientPort;
    await fixture.close();
    const file = join(fixture.folder, id, 'cluster.json');
    await rename(file, `${file}.away`);
    const clusters = await fixture.open();
    const other = await clusters.create(plan(3, { name: 'other', firstPort }));
    await allNodes(clusters, other, 'up');
    await rename(`${file}.away`, file);
    await clusters.reload();
    const taken = { code: 'NODE_PORT_TAKEN', data: { by: 'other' } };
    await expect(clusters.start(id)).rejects.toMatchObject(taken);
    return { clusters, id, other };
  }

  it(
    'that is repaired after a new cluster got its ports takes turns with that one',
    { tags: ['long'] },
    async () => {
      const { clusters, id, other } = await withSamePorts();
      await clusters.stop(other);
      await clusters.start(id);
      await allNodes(clusters, id, 'up');
    },
  );

  it(
    'that is repaired leaves the links of the cluster with its ports open, when it is started or deleted',
    { tags: ['long'] },
    async () => {
      const { clusters, id, other } = await withSamePorts();
      const peerPorts = clusterOf(clusters, other).nodes.map(({ peerPort }) => peerPort);
      const areFree = () => Promise.all(peerPorts.map((port) => portIsFree(port)));
      expect(await areFree()).toEqual([false, false, false]);
      await clusters.remove(id, 'local');
      expect(await areFree()).toEqual([false, false, false]);
    },
  );

  it(
    'that is damaged while its nodes run ends them when the app closes, unless they are to be kept',
    { tags: ['long'] },
    async () => {
      await damagedAndRunning(false);
      await fixture.close();
      expect(await fixture.processes()).toEqual([]);
      const { clusters, folder } = await damagedAndRunning(true);
      await fixture.close();
      expect(await fixture.processes()).toHaveLength(3);
      expect(clusters.state.value.unreadable.find((each) => each.folder === folder)?.keepRunning).toBe(true);
      const again = await fixture.open();
      await again.stopUnreadable(folder);
    },
  );

  it('that cannot be written says so, not that it cannot be deleted', async () => {
    const clusters = await fixture.open();
    const spy = vi.spyOn(RecordStore.prototype, 'write');
    const refused = new Failure('NOT_PERMITTED', { path: 'cluster.json', action: 'write' });
    spy.mockRejectedValueOnce(refused);
    const removal = vi.spyOn(RecordStore.prototype, 'remove');
    removal.mockRejectedValueOnce(new Failure('NOT_PERMITTED', { path: 'folder', action: 'delete' }));
    await expect(clusters.create(plan(1))).rejects.toBe(refused);
    vi.restoreAllMocks();
  });

  const large = 'x'.repeat(16 * 1024 * 1024 + 1);
  it.skipIf(process.platform === 'win32').each<[string, string, (path: string, folder: string) => unknown]>([
    ['a folder as unfinished record', 'cluster.json.new', (path) => mkdir(path)],
    ['a folder as record', 'cluster.json', (path) => rm(path).then(() => mkdir(path))],
    ['a folder as log', 'n1/etcd.log', (path) => rm(path).then(() => mkdir(path))],
    ['a pipe as log', 'n1/etcd.log', (path) => rm(path).then(() => execFileSync('mkfifo', [path]))],
    [
      'a folder as old log',
      'n1/etcd.log.1',
      (path, folder) => writeFile(join(folder, 'n1/etcd.log'), large).then(() => mkdir(path)),
    ],
    [
      'a file as folder of a node',
      'n1',
      (path) => rm(path, { recursive: true }).then(() => writeFile(path, '')),
    ],
    [
      'a link in a circle as folder of a node',
      'n1',
      (path) => rm(path, { recursive: true }).then(() => symlink(path, path)),
    ],
  ])('and its files: a start that finds %s names it', async (_, name, put) => {
    const clusters = await fixture.open();
    const id = await startedCluster(clusters, plan(1));
    await clusters.stop(id);
    // Whatever is still to be written of the stop is in this write.
    await clusters.setKeepRunning(id, true);
    const folder = join(fixture.folder, id);
    const path = join(folder, name);
    await put(path, folder);
    const failure = { code: 'PATH_TAKEN', data: { path } };
    await expect(clusters.start(id)).rejects.toMatchObject(failure);
    expect(nodeOf(clusters, id, 'n1').state).toMatchObject({ kind: 'failed', failure });
    await rm(path, { recursive: true });
    expect(await fixture.processes()).toEqual([]);
  });

  it.skipIf(process.platform === 'win32')(
    'behind a link starts, and deletes no more than the link',
    async () => {
      const clusters = await fixture.open();
      const id = await startedCluster(clusters, plan(1));
      await fixture.close();
      const folder = join(fixture.folder, id);
      const disk = join(fixture.folder, '.disk');
      const [moved, data] = [join(disk, 'moved'), join(disk, 'data')];
      await mkdir(disk);
      await rename(folder, moved);
      await symlink(moved, folder);
      await rename(join(moved, 'n1', 'data'), data);
      await symlink(data, join(moved, 'n1', 'data'));
      const again = await fixture.open();
      await again.start(id);
      await allNodes(again, id, 'up');
      expect(await again.linkedFolders(id)).toEqual([
        { folder, target: moved },
        { folder: join(folder, 'n1', 'data'), target: data },
      ]);
      await again.remove(id, 'local');
      expect(again.state.value).toEqual({ clusters: [], unreadable: [] });
      await expect(lstat(folder)).rejects.toMatchObject({ code: 'ENOENT' });
      expect(await readdir(data)).toEqual(['member']);
      expect(await readdir(moved)).toContain('cluster.json');
    },
  );

  it.runIf(process.platform === 'linux')(
    'that was copied, with its folder, into the place of nodes that run adopts none of them, and ends none',
    async () => {
      const clusters = await fixture.open();
      const id = await startedCluster(clusters, plan(1));
      const pid = pidOf(nodeOf(clusters, id, 'n1'));
      const folder = join(fixture.folder, id);
      const own = join(fixture.folder, '.own');
      await rename(folder, own);
      // Sockets cannot be copied.
      await cp(own, folder, { recursive: true, filter: async (path) => !(await lstat(path)).isSocket() });
      const other = await fixture.open();
      expect(nodeOf(other, id, 'n1').state).toMatchObject({ kind: 'exited', how: 'missed' });
      await expect(other.start(id)).rejects.toMatchObject({ data: { node: 'n1', pid } });
      await other.close();
      expect((await fixture.processes()).map((each) => each.pid)).toEqual([pid]);
      const damaged = join(folder, 'cluster.json');
      await writeFile(damaged, '{');
      const third = await fixture.open();
      expect(third.state.value.unreadable).toMatchObject([{ folder, nodes: [] }]);
      await third.close();
      expect((await fixture.processes()).map((each) => each.pid)).toEqual([pid]);
    },
  );

  it('is written beside a link of its unfinished name, not through it', async () => {
    const clusters = await fixture.open();
    const id = await clusters.create(plan(1));
    const other = join(fixture.folder, 'other');
    await writeFile(other, 'mine');
    await symlink(other, join(fixture.folder, id, 'cluster.json.new'));
    await clusters.rename(id, 'renamed');
    expect(await readFile(other, 'utf8')).toBe('mine');
    expect(await readFile(join(fixture.folder, id, 'cluster.json'), 'utf8')).toContain('renamed');
    expect((await lstat(join(fixture.folder, id, 'cluster.json'))).isFile()).toBe(true);
  });

  it.skipIf(process.platform === 'win32')('says that its folder is gone, until that is back', async () => {
    const clusters = await fixture.open();
    const id = await startedCluster(clusters, plan(1));
    const isGone = () => clusters.state.value.clusters[0]?.isFolderGone;
    const [folder, moved] = [join(fixture.folder, id), join(fixture.folder, 'moved')];
    await rename(folder, moved);
    await clusters.stop(id);
    await expect.poll(isGone, { timeout: 15_000 }).toBe(true);
    await expect(clusters.lookAtSnapshot(id, join(moved, 'any.db'))).rejects.toMatchObject({
      code: 'CLUSTER_FOLDER_GONE',
    });
    await rename(moved, folder);
    await expect.poll(isGone, { timeout: 15_000 }).toBe(false);
  });

  it.skipIf(process.platform === 'win32')(
    'is not written again after its folder was renamed, and its nodes stop when the app closes',
    async () => {
      const clusters = await fixture.open();
      const id = await startedCluster(clusters, plan(1));
      await clusters.setKeepRunning(id, true);
      const [folder, moved] = [join(fixture.folder, id), join(fixture.folder, 'moved')];
      await rename(folder, moved);
      const gone = { code: 'CLUSTER_FOLDER_GONE', data: { path: folder } };
      await expect(clusters.rename(id, 'other')).rejects.toMatchObject(gone);
      await fixture.close();
      expect(await readdir(fixture.folder)).toEqual(['moved']);
      expect(await fixture.processes()).toEqual([]);

      const again = await fixture.open();
      expect(again.state.value).toMatchObject({ clusters: [], unreadable: [{ folder: moved }] });
      await rename(moved, folder);
      expect(await again.reload()).toBe(0);
      await again.start(id);
      await allNodes(again, id, 'up');
      await again.stop(id);
    },
  );
});
