import { mkdtemp, readdir, readFile, rm, writeFile } from 'node:fs/promises';
import { createServer } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { ConnectionRef } from '@shared/contract/base/connection-ref';
import type { Job } from '@shared/contract/jobs';
import { assert, beforeAll, describe, expect, it, onTestFinished } from 'vitest';
import { silentLog } from '../../src-main/base/log';
import { startEngine } from '../../src-main/engine';
import { UserTokens } from '../../src-main/etcd/auth/token';
import { EtcdClient } from '../../src-main/etcd/client/client';
import { AlarmRequest_AlarmAction, AlarmType, Maintenance } from '../../src-main/etcd/gen/maintenance_pb';
import { plainSecurity } from '../../src-main/etcd/tls/security';
import { SettingsStore } from '../../src-main/settings/settings';
import { failureOf } from '../../src-renderer/rpc/failure';
import { draftOf } from '../support/connection-draft';
import { etcdFolders, firstEtcd, startCluster, type TestCluster } from '../support/etcd/etcd';
import { enableAuth } from '../support/etcd/secured';
import { forTest, kept } from '../support/for-test';
import { launcher } from '../support/launcher';
import { moveFirstPort } from '../support/ports';
import { until } from '../support/until';
import { messagePort } from './transports';

beforeAll(moveFirstPort);

const bytes = (text: string) => new TextEncoder().encode(text);

async function first<T>(
  stream: Promise<AsyncIterable<T>>,
  fits: (state: T) => boolean = () => true,
): Promise<T> {
  for await (const state of await stream) if (fits(state)) return state;
  throw new Error('The stream has ended');
}

/** An engine that finds the etcd in `path`, until the test ends. */
async function startWith(path: string) {
  const dataFolder = await mkdtemp(join(tmpdir(), 'quorate-snapshots-'));
  onTestFinished(() => rm(dataFolder, { recursive: true }));
  const host = {
    kind: 'serve',
    version: '1',
    openFolder: null,
    pickFile: null,
    launcher,
    terminal: false,
    secrets: null,
  } as const;
  const settings = new SettingsStore(dataFolder, silentLog);
  const engine = await forTest(startEngine({ dataFolder, settings, host, log: silentLog, path }));
  const { client } = await (await forTest(messagePort(engine.router))).connect();
  async function jobWhen(id: string, fits: (job: Job) => boolean): Promise<Job> {
    const find = ({ jobs }: { jobs: Job[] }) => jobs.find((job) => job.id === id && fits(job));
    const job = find(await first(client.jobs.watch({}), (state) => find(state) !== undefined));
    assert(job);
    return job;
  }
  const endOf = async (started: Promise<{ job: string }>) =>
    (await jobWhen((await started).job, ({ status }) => status.state !== 'running')).status;
  async function resultOf(started: Promise<{ job: string }>): Promise<Record<string, unknown>> {
    const status = await endOf(started);
    assert(status.state === 'done', JSON.stringify(status));
    return status.result;
  }
  const inFolder = (name: string) => readdir(join(dataFolder, name)).catch(() => []);
  return {
    client,
    jobWhen,
    endOf,
    open: async (request: Parameters<typeof client.snapshots.open>[0]) =>
      ({ kind: 'remote', id: String((await resultOf(client.snapshots.open(request)))['id']) }) as const,
    clone: async (request: Parameters<typeof client.snapshots.clone>[0]) =>
      ({
        kind: 'local',
        cluster: String((await resultOf(client.snapshots.clone(request)))['cluster']),
      }) as const,
    async valueOf(connection: ConnectionRef, key: string) {
      const { current } = await client.keys.get({ connection, key: bytes(key), revision: null });
      return current && `${Buffer.from(current.value).toString()} at ${current.modRevision}`;
    },
    put: (connection: ConnectionRef, key: string) =>
      client.keys.put({
        connection,
        key: bytes(key),
        value: bytes('new'),
        lease: { kind: 'keep' },
        guard: { kind: 'absent' },
      }),
    /** The local clusters, and the files in their folder and among the temporary ones. */
    leftovers: async () => [
      ...(await first(client.local.watch({}))).clusters,
      ...(await inFolder('clusters')),
      ...(await inFolder('transfer')),
    ],
  };
}

/** A cluster whose key `mode` was `old` at revision 2, and is `calm` since 3. */
async function startOriginal(folder: string): Promise<TestCluster> {
  const original = await forTest(startCluster({ folder, size: 1 }));
  await original.etcdctl(['put', 'mode', 'old']);
  await original.etcdctl(['put', 'mode', 'calm']);
  return original;
}

async function saved(original: TestCluster): Promise<string> {
  const path = join(original.data, 'night.db');
  await original.etcdctl(['snapshot', 'save', path]);
  return path;
}

it('a snapshot is a connection until it is closed, and no unlock makes it writable', async () => {
  const { folder } = firstEtcd();
  const [engine, original] = await Promise.all([startWith(folder), startOriginal(folder)]);
  const { client } = engine;
  const path = await saved(original);
  const snapshot = await engine.open({ path });
  expect(await engine.open({ path })).toEqual(snapshot);
  expect(await first(client.connections.watch({}))).toMatchObject({
    connections: [],
    snapshots: [{ id: snapshot.id, name: 'night.db', path, revision: '3', keys: 1 }],
  });
  expect(await engine.valueOf(snapshot, 'mode')).toBe('calm at 3');
  await client.guards.unlock({ connection: snapshot });
  expect(await engine.put(snapshot, 'more').catch(failureOf)).toMatchObject({ code: 'READ_ONLY' });

  const upload = { name: 'mine.db', modifiedAt: '2026-01-02T03:04:05.000Z' };
  const uploaded = await engine.open({
    ...(await client.sources.upload({ path: null, bytes: await readFile(path) })),
    upload,
  });
  const junk = await client.sources.upload({ path: null, bytes: bytes('no snapshot') });
  expect(await engine.endOf(client.snapshots.open({ ...junk, upload }))).toMatchObject({
    trouble: { failure: { code: 'SNAPSHOT_UNUSABLE', data: { path: 'mine.db' } } },
  });
  await client.snapshots.close(snapshot);
  await client.snapshots.close(uploaded);
  expect((await first(client.connections.watch({}))).snapshots).toEqual([]);
  expect(await engine.leftovers()).toEqual([]);
});

describe.each(etcdFolders())('with etcd $version', ({ folder }) => {
  it('a read-only cluster with authentication and alarms becomes a writable clone with its history', async () => {
    const [engine, original] = await Promise.all([startWith(folder), startOriginal(folder)]);
    await enableAuth(original);
    const { endpoints } = original;
    const credentials = { security: plainSecurity, tokens: new UserTokens('root', 'secret') };
    const direct = kept(new EtcdClient({ endpoints, credentials, log: silentLog }));
    for (const alarm of [AlarmType.NOSPACE, AlarmType.CORRUPT])
      await direct.call(Maintenance.method.alarm, {
        action: AlarmRequest_AlarmAction.ACTIVATE,
        memberID: 1n,
        alarm,
      });
    const draft = draftOf(endpoints, {
      access: 'read-only',
      namespace: 'mo',
      user: 'root',
      password: 'secret',
    });
    const { id } = await engine.client.connections.save({ id: null, draft });

    const clone = await engine.clone({
      name: 'copy',
      size: 1,
      source: { connection: { kind: 'remote', id } },
    });
    expect(await engine.valueOf(clone, 'mode')).toBe('calm at 3');
    expect(await engine.valueOf({ ...clone, at: '2' }, 'mode')).toBe('old at 2');
    await engine.put(clone, 'more');
    expect(await engine.valueOf(clone, 'more')).toBe('new at 4');
    const { clusters } = await first(engine.client.local.watch({}));
    expect(clusters).toMatchObject([{ name: 'copy', security: 'mutual-tls' }]);
    expect(await engine.leftovers()).toEqual([expect.anything(), clone.cluster]);
  });

  it('a clone of three nodes never dials a member of the original', { tags: ['long'] }, async () => {
    const [engine, original] = await Promise.all([startWith(folder), startOriginal(folder)]);
    const snapshot = await engine.open({ path: await saved(original) });
    const node = original.node('n1');
    await node.kill();
    let dials = 0;
    const peer = createServer((socket) => {
      dials++;
      socket.destroy();
    }).listen(Number(new URL(node.peerUrl).port), '127.0.0.1');
    onTestFinished(() => void peer.close());

    const clone = await engine.clone({ name: 'copy', size: 3, source: { connection: snapshot } });
    await until('all three are up', async () => {
      const [cluster] = (await first(engine.client.local.watch({}))).clusters;
      return cluster?.nodes.filter(({ state }) => state.kind === 'up').length === 3;
    });
    await engine.put(clone, 'more');
    expect(await engine.valueOf(clone, 'mode')).toBe('calm at 3');
    expect(dials).toBe(0);
  });
});

it('a clone that fails or is cancelled leaves nothing', { tags: ['long'] }, async () => {
  const { folder } = firstEtcd();
  const [engine, without, original] = await Promise.all([
    startWith(folder),
    startWith(''),
    startOriginal(folder),
  ]);
  const { client } = engine;
  const path = await saved(original);
  const request = { name: 'copy', size: 3, source: { path } };
  expect(await without.endOf(without.client.snapshots.clone(request))).toMatchObject({
    trouble: { failure: { code: 'CLONE_NEEDS_ETCD' } },
  });

  const { id } = await client.connections.save({ id: null, draft: draftOf(original.endpoints) });
  const remote = { ...request, source: { connection: { kind: 'remote', id } as const } };
  const moments = [
    (job: string) => engine.jobWhen(job, ({ step }) => step !== null),
    (job: string) => engine.jobWhen(job, ({ step }) => step?.code === 'restoring'),
    () => first(client.local.watch({}), ({ clusters }) => clusters[0]?.nodes[0]?.state.kind === 'up'),
  ];
  for (const moment of moments) {
    const started = client.snapshots.clone(remote);
    await moment((await started).job);
    await client.jobs.cancel(await started);
    expect(await engine.endOf(started)).toMatchObject({ state: 'cancelled' });
    expect(await engine.leftovers()).toEqual([]);
  }

  await writeFile(path, (await readFile(path)).subarray(0, -1));
  expect(await engine.endOf(client.snapshots.clone(request))).toMatchObject({
    trouble: { failure: { code: 'SNAPSHOT_UNUSABLE' } },
  });
  expect([...(await engine.leftovers()), ...(await without.leftovers())]).toEqual([]);
});
