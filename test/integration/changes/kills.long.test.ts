import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { serialize } from 'node:v8';
import type { PlanRequest } from '@shared/contract/changes';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { deleteRange, range } from '../../../src-main/etcd/calls/kv';
import { grantLease } from '../../../src-main/etcd/calls/lease';
import type { EtcdClient } from '../../../src-main/etcd/client/client';
import type { Task } from '../../support/changes/killed-app';
import {
  compare,
  connection,
  copy,
  fill,
  type Folder,
  folder,
  move,
  numbered,
  raw,
  read,
} from '../../support/changes/requests';
import { serveChanges } from '../../support/changes/served-changes';
import { bundleEngine } from '../../support/engine-process';
import { startCluster, type TestCluster } from '../../support/etcd/etcd';
import { leaderOf } from '../../support/etcd/many-leases';
import { forTest } from '../../support/for-test';
import { until } from '../../support/until';

const COUNT = 6000;
const KEYS = numbered(COUNT);
const LEASE = 7n;
const under = (prefix: string, keys = KEYS, end = ''): Folder =>
  Object.fromEntries(Object.entries(keys).map(([key, value]) => [prefix + key, value + end]));

let cluster: TestCluster;
let app: Awaited<ReturnType<typeof bundleEngine>>;

/** Each starts with `KEYS` under `a/` of its root. */
interface Scenario {
  readonly request: (root: string, client: EtcdClient) => PlanRequest | Promise<PlanRequest>;
  readonly expected: Folder;
  readonly isUndone?: true;
}

const scenarios: Record<string, Scenario> = {
  delete: { request: (root) => ({ kind: 'delete', source: folder(`${root}a/`) }), expected: {} },
  move: { request: (root) => move(`${root}a/`, `${root}b/`), expected: under('b/') },
  'move into itself': {
    async request(root, client) {
      await fill(client, `${root}a/z/`, numbered(COUNT, 'inner'));
      return move(`${root}a/`, `${root}a/z/`);
    },
    expected: { ...under('a/z/'), ...under('a/z/z/', numbered(COUNT, 'inner')) },
  },
  copy: { request: (root) => copy(`${root}a/`, `${root}b/`), expected: { ...under('a/'), ...under('b/') } },
  lease: {
    request: (root) => ({ kind: 'lease', source: folder(`${root}a/`), lease: LEASE.toString(16) }),
    expected: under('a/', KEYS, `@${LEASE}`),
  },
  compare: { request: (root) => compare(`${root}none/`, `${root}a/`), expected: {} },
  import: {
    request(root) {
      const path = join(cluster.data, 'keys.json');
      writeFileSync(path, JSON.stringify(numbered(COUNT, 'imported')));
      const source = {
        kind: 'file',
        file: { path, name: 'keys.json' },
        format: 'json',
        prefix: raw(''),
      } as const;
      return { ...compare('', `${root}a/`), kind: 'import', source };
    },
    expected: under('a/', numbered(COUNT, 'imported')),
  },
  restore: {
    async request(root, client) {
      const revision = String((await range(client, { key: raw(root) })).header?.revision);
      await deleteRange(client, { key: raw(`${root}a/`), rangeEnd: raw(`${root}a0`) });
      return { ...compare(root, root), kind: 'restore', source: { ...folder(root), revision } };
    },
    expected: under('a/'),
  },
  edit: {
    request(root) {
      const edits = Object.keys(KEYS).map((key) => ({ key: raw(`${root}a/${key}`), value: null }));
      return { kind: 'edit', connection, edits, collisions: 'stop' };
    },
    expected: {},
  },
  undo: { request: (root) => move(`${root}a/`, `${root}b/`), expected: under('a/'), isUndone: true },
};

beforeAll(async () => {
  cluster = await startCluster({ size: 3, flags: ['--max-txn-ops=100'] });
  app = await bundleEngine(new URL('../../support/changes/killed-app.ts', import.meta.url));
  const served = await serveChanges(cluster.endpoints);
  await grantLease(served.client, { ttl: 3600, id: LEASE }).finally(() => served.dispose());
}, 120_000);
afterAll(async () => {
  await app.dispose();
  await cluster.dispose();
});

describe.each(Object.entries(scenarios))(
  '%s',
  { timeout: 120_000 },
  (name, { request, expected, isUndone = false }) => {
    it('goes on by itself when the leader is killed', async () => {
      const root = `leader/${name}/`;
      const served = await forTest(serveChanges(cluster.endpoints));
      await fill(served.client, `${root}a/`, KEYS);
      const asked = await request(root, served.client);
      const first = isUndone ? await served.run(asked) : null;
      const plan = await served.plan(
        first ? { kind: 'undo', change: first.change, collisions: 'stop' } : asked,
      );
      const leader = await leaderOf(cluster);
      const started = await served.changes.apply({ plan: plan.plan });
      const change = () => served.journal.find(started.change)?.change;
      await until('some keys are written', () => Boolean(change()?.written), { everyMs: 1 });
      const killed = leader.kill();
      expect(change()?.state).toBe('running');
      await killed;
      const status = await served.ended(started);
      leader.start();
      await cluster.healthy();
      expect(status).toMatchObject({ result: { written: change()?.total, count: 0 } });
      expect(await read(served.client, root)).toEqual(expected);
    });

    it('says what was done when the app is killed, and goes on', async () => {
      const [root, data] = [`app/${name}/`, mkdtempSync(join(cluster.data, 'app-'))];
      const { client } = await forTest(serveChanges(cluster.endpoints));
      await fill(client, `${root}a/`, KEYS);
      const task: Task = { endpoints: cluster.endpoints, request: await request(root, client), isUndone };
      writeFileSync(join(data, 'task'), serialize(task));
      const child = spawn(process.execPath, [app.file, data], { stdio: 'inherit' });
      expect(await once(child, 'exit')).toEqual([null, 'SIGKILL']);

      const served = await forTest(serveChanges(cluster.endpoints, { folder: data }));
      const [{ id = '', total = 0, state = '' } = {}] = served.journal.state.value;
      expect(state).toBe('cutShort');
      const plan = await served.plan({ kind: 'resume', change: id, collisions: 'stop' });
      expect(plan.counts.equal).toBeGreaterThan(0);
      expect(served.journal.state.value).toMatchObject([{ state: 'incomplete', written: plan.counts.equal }]);
      expect(await served.apply(plan)).toMatchObject({
        result: { written: total - plan.counts.equal, count: 0 },
      });
      expect(await read(client, root)).toEqual(expected);
    });
  },
);
