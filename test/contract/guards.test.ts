import { randomUUID } from 'node:crypto';
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { ConnectionRef } from '@shared/contract/base/connection-ref';
import type { ConnectionAccess } from '@shared/contract/connections';
import { procedures } from '@shared/contract/procedures.fixture';
import { afterAll, assert, beforeAll, expect, it, onTestFinished } from 'vitest';
import { silentLog } from '../../src-main/base/log';
import { type Engine, startEngine } from '../../src-main/engine';
import { systemTls } from '../../src-main/etcd/tls/security';
import { SettingsStore } from '../../src-main/settings/settings';
import { failureOf } from '../../src-renderer/rpc/failure';
import { firstEtcd, startCluster, type TestCluster } from '../support/etcd/etcd';
import { putNumbered } from '../support/etcd/put-all';
import { bytes, everyWrite, workloadPlan } from '../support/guards/every-write';
import { launcher } from '../support/launcher';
import { until } from '../support/until';
import { type Client, messagePort, type Served, transports } from './transports';

let folder: string;
let cluster: TestCluster;
let engine: Engine;
let served: Served;
let client: Client;

beforeAll(async () => {
  [folder, cluster] = await Promise.all([
    mkdtemp(join(tmpdir(), 'quorate-guards-')),
    startCluster({ size: 1 }),
  ]);
  const host = {
    kind: 'serve',
    version: '1',
    openFolder: null,
    pickFile: null,
    launcher,
    terminal: true,
    secrets: null,
  } as const;
  const settings = new SettingsStore(folder, silentLog);
  engine = await startEngine({
    dataFolder: folder,
    settings,
    host,
    log: silentLog,
    path: firstEtcd().folder,
  });
  served = await messagePort(engine.router);
  ({ client } = await served.connect());
});
afterAll(async () => {
  await served.dispose();
  await engine.dispose();
  await Promise.all([cluster.dispose(), rm(folder, { recursive: true })]);
});

const confirmed = { context: { confirmed: true } };
const etcdctl = (line: string) => cluster.etcdctl(line.split(' '));
const refusalOf = (call: Promise<unknown>) => call.then(() => null, failureOf);

/** Saves a connection to the cluster, for this test. */
async function connect(access: ConnectionAccess, namespace = '') {
  const { endpoints } = cluster;
  const draft = { name: 'production', colour: 'red', endpoints, namespace, tls: systemTls } as const;
  const save = (id: string | null, to: ConnectionAccess) =>
    client.connections.save({ id, draft: { ...draft, user: null, password: null, access: to } });
  const { id } = await save(null, access);
  onTestFinished(() => client.connections.remove({ id }));
  const connection: ConnectionRef = { kind: 'remote', id };
  return { connection, id, setAccess: (to: ConnectionAccess) => save(id, to) };
}

/** The first state that `find` accepts. The stream stays open until the test ends. */
async function first<T, Found>(
  open: (options: { signal: AbortSignal }) => Promise<AsyncIterator<T>>,
  find: (state: T) => Found | false | undefined,
): Promise<Found> {
  const abort = new AbortController();
  onTestFinished(() => abort.abort());
  const states = await open({ signal: abort.signal });
  for (;;) {
    const next = await states.next();
    assert(!next.done);
    const found = find(next.value);
    if (found) return found;
  }
}

const putOf = (connection: ConnectionRef, key: string, value: string) =>
  ({
    connection,
    key: bytes(key),
    value: bytes(value),
    lease: { kind: 'keep' },
    guard: { kind: 'none' },
  }) as const;

function planDeletion(connection: ConnectionRef, prefix: string): Promise<string> {
  const source = { kind: 'connection', connection, prefix: bytes(prefix) } as const;
  return first(
    (options) => client.changes.plan({ kind: 'delete', source }, options),
    (state) => state.phase === 'ready' && state.plan,
  );
}

/** All that a write could change. The read at revision 1 fails after a compaction. */
function everything(): Promise<string[]> {
  const lines = [
    'get --prefix / -w json',
    'get / --rev=1',
    'lease list',
    'member list',
    'role list',
    'role get team',
  ];
  return Promise.all([...lines, 'user list', 'user get ann'].map(etcdctl));
}

it('no procedure writes through a read-only connection, or through a confirming one before it is confirmed', async () => {
  const { connection, setAccess } = await connect('read-write');
  await Promise.all(['put /app/a old', 'role add team', 'user add ann:secret'].map(etcdctl));
  const saved = await client.keys.put(putOf(connection, '/app/undone', '1'));
  assert(saved.kind === 'saved' && saved.change !== undefined);
  const { id: lease } = await client.leases.grant({ connection, ttl: 600, id: null });
  const [memberId = ''] = (await etcdctl('member list')).split(',');
  const known = { connection, memberId, lease, change: saved.change };
  const before = await everything();

  for (const [access, code, options] of [
    ['read-only', 'READ_ONLY', confirmed],
    ['confirm', 'CONFIRMATION_NEEDED', {}],
  ] as const) {
    await setAccess(access);
    const query = { connection, list: randomUUID(), sort: 'id', descending: false, search: '' } as const;
    await first(
      (how) => client.leases.open(query, how),
      ({ length }) => length > 0,
    );
    await client.leases.mark(query);
    const inputs = everyWrite({ ...known, list: query.list, plan: await planDeletion(connection, '/app/') });
    const refusals: Record<string, string | undefined> = {};
    for (const { name } of procedures.filter(({ isWriting }) => isWriting)) {
      const call = name.split('.').reduce<object>((part, step) => Reflect.get(part, step), client);
      const refusal = await refusalOf(Reflect.apply(call as () => never, null, [inputs.get(name), options]));
      expect(JSON.stringify(refusal)).not.toContain('hunter2');
      refusals[name] = refusal?.code;
    }
    expect(refusals).toEqual(Object.fromEntries([...inputs.keys()].map((name) => [name, code])));
  }
  expect(await everything()).toEqual(before);
});

it.each(transports)(
  'over %s, a write shows its diff, and only the confirmed call writes',
  async (_name, serve) => {
    const other = await serve(engine.router);
    onTestFinished(() => other.dispose());
    const { keys } = (await other.connect()).client;
    const { connection } = await connect('confirm');
    await etcdctl('put /diff/db password=old');
    const put = putOf(connection, '/diff/db', 'password=new');
    const masked = expect.stringMatching(/^password=(?!old|new)/);
    const [before, after] = [bytes('password=old'), put.value].map((value) => ({ value, masked }));
    expect(await refusalOf(keys.put(put))).toEqual({
      code: 'CONFIRMATION_NEEDED',
      data: {
        connection,
        name: 'production',
        action: 'put',
        subject: null,
        count: 1,
        keys: [{ key: put.key, before, after }],
      },
    });
    const saved = await keys.put(put, confirmed);
    expect(await etcdctl('get /diff/db')).toContain('password=new');
    expect(await refusalOf(keys.put(put))).toMatchObject({ code: 'CONFIRMATION_NEEDED' });

    assert(saved.kind === 'saved' && saved.change !== undefined);
    expect(await refusalOf(client.changes.undo({ change: saved.change }))).toMatchObject({
      data: { action: 'undo', keys: [{ key: put.key, before: after, after: before }] },
    });
  },
);

it('a transaction that reads or only counts its deletions needs no unlock', async () => {
  const { connection } = await connect('read-only');
  await etcdctl('put /txn/a 1');
  const run = (kind: 'get' | 'del') => {
    const success = [{ kind, key: bytes('/txn/'), span: { kind: 'prefix' } } as const];
    return client.txn.run({ connection, transaction: { comparisons: [], success, failure: [] } });
  };
  expect(await run('get')).toMatchObject({ kind: 'done' });
  expect(await run('del')).toMatchObject({ kind: 'confirm' });
  expect(await etcdctl('get /txn/a')).toContain('1');
});

it('an unlock opens a connection by one step, until it is locked or edited', async () => {
  const { connection, id, setAccess } = await connect('read-only');
  const put = (options = {}) => refusalOf(client.keys.put(putOf(connection, '/unlock', '1'), options));
  await client.guards.unlock({ connection });
  await first(
    (options) => client.guards.watch({}, options),
    ({ unlocked }) => unlocked.some((each) => each.id === id),
  );
  expect([(await put())?.code, await put(confirmed)]).toEqual(['CONFIRMATION_NEEDED', null]);
  await setAccess('confirm');
  expect(await put()).toMatchObject({ code: 'CONFIRMATION_NEEDED' });
  await client.guards.unlock({ connection });
  expect(await put()).toBeNull();
  await client.guards.lock({ connection });
  expect(await put()).toMatchObject({ code: 'CONFIRMATION_NEEDED' });
});

/** Begins a write on a read-only connection while it is unlocked, and locks it again at once. */
async function beginUnlocked<T>(begin: (connection: ConnectionRef) => Promise<T>) {
  const { connection } = await connect('read-only');
  await client.guards.unlock({ connection });
  const begun = await begin(connection);
  await client.guards.lock({ connection });
  expect(await refusalOf(client.keys.put(putOf(connection, '/late', '1'), confirmed))).toMatchObject({
    code: 'READ_ONLY',
  });
  return { connection, begun };
}

it('a job that began while unlocked runs to its end', async () => {
  await putNumbered(cluster.endpoints[0] ?? '', '/job/', 3000);
  const { begun } = await beginUnlocked(async (connection) =>
    client.changes.apply({ plan: await planDeletion(connection, '/job/') }, confirmed),
  );
  const { status } = await first(
    (options) => client.jobs.watch({}, options),
    ({ jobs }) => jobs.find((job) => job.id === begun.job && job.status.state !== 'running'),
  );
  expect(status).toMatchObject({ state: 'done', result: { written: 3000 } });
});

it('a lease is kept alive after the lock has closed', { tags: ['long'] }, async () => {
  const { connection } = await beginUnlocked(async (to) => {
    const { id } = await client.leases.grant({ connection: to, ttl: 3, id: null }, confirmed);
    await client.leases.keepAlive({ connection: to, id }, confirmed);
  });
  const lockedAt = new Date().toISOString();
  const { state } = await first(
    (options) => client.leases.status({ connection }, options),
    ({ keepAlives }) =>
      keepAlives.find((each) => each.state.kind !== 'kept' || each.state.renewedAt > lockedAt),
  );
  expect(state.kind).toBe('kept');
});

it(
  'a workload goes on writing after the lock has closed, and removes its keys',
  { tags: ['long'] },
  async () => {
    const { connection } = await beginUnlocked((to) =>
      client.workload.start({ connection: to, plan: workloadPlan }, confirmed),
    );
    const keys = () => etcdctl('get --prefix quorate-workload/');
    const atLock = await keys();
    await until('the workload writes', async () => (await keys()) !== atLock);
    await client.workload.stop({ connection });
    expect(await keys()).toBe('');
  },
);

it(
  'a playground takes new clients after the lock has closed, and removes its keys',
  { tags: ['long'] },
  async () => {
    const pattern = 'discovery';
    const { connection } = await beginUnlocked((to) =>
      client.patterns.start({ connection: to, pattern }, confirmed),
    );
    await client.patterns.add({ connection, pattern, role: 'instance' });
    await first(
      (options) => client.patterns.playgrounds({ connection }, options),
      ({ running }) => running[0]?.clients.at(-1)?.belief.phase === 'registered',
    );
    expect(await client.patterns.stop({ connection, pattern })).toBe(true);
  },
);

it('a terminal reads while locked, writes only while unlocked, and says that it has no namespace', async () => {
  const { connection } = await connect('confirm', '/team/');
  const { terminal } = await client.terminal.open({ connection, member: null, columns: 500, rows: 24 });
  onTestFinished(() => client.terminal.close({ terminal }));
  let after = 0;
  const run = async (line: string) => {
    await client.terminal.write({ terminal, data: bytes(`etcdctl ${line}; echo "exit $?."\r`) });
    let text = '';
    while (!/exit \d+\./.test(text)) {
      const { data, next } = await client.terminal.read({ terminal, after, maxBytes: 1000 });
      [text, after] = [text + Buffer.from(data).toString(), next];
    }
    return text;
  };
  expect(await run('put /shell locked')).toMatch(/Unlock for 10 minutes[^]*exit 1\./);
  await client.guards.unlock({ connection });
  expect(await run('put /shell unlocked')).toContain('exit 0.');
  await client.guards.lock({ connection });
  expect(await run('del /shell')).toContain('exit 1.');
  expect(await run('get /shell')).toMatch(/unlocked[^]*exit 0\./);
  const { notes } = await first(
    (options) => client.terminal.state({}, options),
    ({ terminals }) => terminals[0],
  );
  expect(notes).toContainEqual({ kind: 'namespace', prefix: '/team/' });
});
