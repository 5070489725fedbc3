import { existsSync } from 'node:fs';
import { mkdir, mkdtemp, readdir, readFile, rename, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, beforeEach, expect, it } from 'vitest';
import { Backups } from '../../../src-main/backups/backups';
import { Scheduler } from '../../../src-main/backups/scheduler';
import { LiveValue } from '../../../src-main/base/live';
import { silentLog as log } from '../../../src-main/base/log';
import { RemoteConnections } from '../../../src-main/connections/remotes';
import { Jobs } from '../../../src-main/jobs/jobs';
import { draftOf } from '../../support/connection-draft';
import { startCluster, type TestCluster } from '../../support/etcd/etcd';
import { kept } from '../../support/for-test';
import { until } from '../../support/until';

const HOUR_MS = 3_600_000;
const hourly = { everyHours: 1, keep: 2, folder: null };

let cluster: TestCluster;
beforeAll(async () => void (cluster = await startCluster({ size: 1 })));
afterAll(() => cluster.dispose());

let dataFolder: string;
let remotes: RemoteConnections;
let connection: { kind: 'remote'; id: string };
let now: number;
beforeEach(async () => {
  dataFolder = await mkdtemp(join(tmpdir(), 'quorate-schedule-'));
  kept({ dispose: () => rm(dataFolder, { recursive: true }) });
  const etcdctl = () => Promise.resolve(null);
  remotes = kept(new RemoteConnections({ dataFolder, secrets: null, intervalMs: () => 1000, etcdctl, log }));
  const id = await remotes.save(
    null,
    draftOf(cluster.endpoints, { access: 'read-only', namespace: '/app/' }),
  );
  connection = { kind: 'remote', id };
  now = Date.now();
});

/** Backups and their scheduler, as after a start of the engine. */
function start() {
  const jobs = kept(new Jobs({ log }));
  const backups = new Backups({
    dataFolder,
    remotes,
    jobs,
    log,
    connections: { client: () => remotes.client(connection.id) },
    clusters: { state: new LiveValue({ clusters: [], unreadable: [] }) },
    commands: { record: () => undefined },
  });
  const scheduler = kept(new Scheduler({ backups, jobs, stateOf: () => 'ready', now: () => now }));
  const settled = () =>
    until('the schedule waits', () => scheduler.schedules.find(({ activity }) => activity === 'waiting'));
  const after = (hours: number) => {
    now += hours * HOUR_MS;
    scheduler.look();
    return settled();
  };
  const paths = () => backups.catalogue.records.value.backups.map(({ path }) => path);
  return { backups, scheduler, jobs, settled, after, paths };
}

it('a schedule backs up a read-only connection when it is due, and deletes only its own oldest backups', async () => {
  const { backups, scheduler, settled, after, paths } = start();
  await backups.start(connection, { kind: 'folder' }).ended;
  scheduler.set(connection, hourly);
  await settled();
  await after(0.5);
  const [byUser, first] = paths();
  expect(paths()).toHaveLength(2);

  await after(0.5);
  await after(1);
  expect(paths()).toHaveLength(3);
  expect(paths()).toContain(byUser);
  expect(paths()).not.toContain(first);
  expect(await readdir(backups.catalogue.folder)).toHaveLength(3);
  expect(await backups.latest(connection)).toMatchObject({ path: paths().at(-1), origin: 'schedule' });
});

it('a failed backup deletes nothing, stays known after a restart, and is tried again', async () => {
  const [folder, unmounted] = [join(dataFolder, 'disk'), join(dataFolder, 'away')];
  await mkdir(folder);
  const { scheduler, jobs, settled, after, paths } = start();
  scheduler.set(connection, { ...hourly, keep: 1, folder });
  await settled();
  await rename(folder, unmounted);
  expect((await after(1)).failed?.failure.code).toBe('FILE_UNUSABLE');
  expect(await readdir(unmounted)).toHaveLength(1);
  expect(start().scheduler.schedules[0]?.failed?.failure.code).toBe('FAILED_EARLIER');

  await rename(unmounted, folder);
  expect((await after(0.1)).failed).not.toBeNull();
  expect((await after(0.2)).failed).toBeNull();
  expect(paths()).toHaveLength(1);
  expect(await readdir(folder)).toHaveLength(1);
  expect(jobs.state.value.jobs).toHaveLength(1);
});

it('the backups that were due while Quorate did not run are counted, and one is taken', async () => {
  const before = start();
  before.scheduler.set(connection, hourly);
  await before.settled();
  now += 4.5 * HOUR_MS;
  const { scheduler, after, paths } = start();
  expect(scheduler.schedules[0]?.missed?.count).toBe(3);
  expect((await after(0)).missed?.count).toBe(3);
  expect(paths()).toHaveLength(2);
  scheduler.dismissMissed(connection);
  expect(scheduler.schedules[0]?.missed).toBeNull();
});

it('a file that has taken the name of a backup is never deleted', async () => {
  const { backups, scheduler, settled, after, paths } = start();
  scheduler.set(connection, { ...hourly, keep: 1 });
  await settled();
  const [path = ''] = paths();
  await writeFile(path, Buffer.alloc((await readFile(path)).length));
  await after(1);
  expect(existsSync(path)).toBe(true);
  await rm(paths().at(-1) ?? '');
  expect(await backups.latest(connection)).toBeNull();
});

it('backups stay when their connection is deleted', async () => {
  const { backups, paths } = start();
  await backups.start(connection, { kind: 'folder' }).ended;
  remotes.remove(connection.id);
  expect(start().paths()).toEqual(paths());
  expect(paths().map(existsSync)).toEqual([true]);
});

it('backups move with the data folder', async () => {
  await start().backups.start(connection, { kind: 'folder' }).ended;
  const old = dataFolder;
  dataFolder = `${old}-moved`;
  await rename(old, dataFolder);
  expect(start().paths().map(existsSync)).toEqual([true]);
});
