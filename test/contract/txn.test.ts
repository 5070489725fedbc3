import { execFileSync } from 'node:child_process';
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { toText } from '@shared/bytes';
import type { ConnectionRef } from '@shared/contract/base/connection-ref';
import type { ConnectionSpec } from '@shared/contract/connection-spec';
import type { RunRequest, RunResult } from '@shared/contract/txn';
import { afterAll, assert, beforeAll, expect, it, onTestFinished } from 'vitest';
import { silentLog } from '../../src-main/base/log';
import { type Engine, startEngine } from '../../src-main/engine';
import { SettingsStore } from '../../src-main/settings/settings';
import { cleanEnv } from '../support/etcd/clean-env';
import { startCluster, type TestCluster } from '../support/etcd/etcd';
import { putAll, putNumbered } from '../support/etcd/put-all';
import { enableAuth } from '../support/etcd/secured';
import { launcher } from '../support/launcher';
import { until } from '../support/until';
import { type Client, messagePort, type Served } from './transports';

let folder: string;
let cluster: TestCluster;
let engine: Engine;
let connection: ConnectionRef;
const abort = new AbortController();
let served: Served;
let client: Client;

async function connect(endpoints: string[], user: ConnectionSpec['user']): Promise<ConnectionRef> {
  const tls = { ca: null, certificate: null, key: null, serverName: null, skipVerify: false };
  const spec = { endpoints, tls, user };
  const opened = await (await client.connections.open({ spec }, { signal: abort.signal })).next();
  assert(!opened.done);
  return opened.value;
}

beforeAll(async () => {
  [folder, cluster] = await Promise.all([mkdtemp(join(tmpdir(), 'quorate-txn-')), startCluster({ size: 1 })]);
  const host = {
    kind: 'serve',
    version: '1',
    openFolder: null,
    pickFile: null,
    launcher,
    terminal: false,
    secrets: null,
  } as const;
  const settings = new SettingsStore(folder, silentLog);
  engine = await startEngine({ dataFolder: folder, settings, host, log: silentLog, path: '' });
  served = await messagePort(engine.router);
  ({ client } = await served.connect());
  connection = await connect(cluster.endpoints, null);
});
afterAll(async () => {
  abort.abort();
  await served.dispose();
  await engine.dispose();
  await Promise.all([cluster.dispose(), rm(folder, { recursive: true })]);
});

const put = (pairs: Record<string, string>) => putAll(cluster.endpoints[0] ?? '', Object.entries(pairs));
const stored = (prefix: string) => cluster.etcdctl(['get', '--prefix', '--hex', prefix]);

async function read(text: string) {
  const reading = await client.txn.fromText({ text });
  assert('transaction' in reading, JSON.stringify(reading));
  return reading.transaction;
}

async function run(text: string, confirmed?: RunRequest['confirmed']): Promise<RunResult> {
  return client.txn.run({ connection, transaction: await read(text), confirmed });
}

/** The rows of each operation, as `key=value`. */
function rowsOf(result: RunResult): string[][] {
  assert(result.kind === 'done', result.kind);
  return result.results.map(({ rows }) =>
    rows.map(({ key, preview }) => `${toText(key)}=${preview?.line ?? ''}`),
  );
}

it('etcdctl does the same with a text as Quorate, and with the text that Quorate writes', async () => {
  const text = [
    'ver("/same/a") > "0"\nval("/same/a") != "x\\ty"\nc("/same/none") = "0"\nm("/same/a") < "9999"\n',
    `put /same/a "two\\nlines \\"\\u00e9\\xff\\000\\\\"\nput -- "/same/b c" -1\nput /same/e ""`,
    'put /same/k --ignore-value\ndel --prefix /same/y\nget /same/ --prefix --limit=2 --sort-by=KEY\n',
    'put /same/else 1\n\n',
  ].join('\n');
  const byEtcdctl = (input: string) =>
    execFileSync(join(cluster.folder, 'etcdctl'), [`--endpoints=${cluster.endpoints.join()}`, 'txn'], {
      input,
      env: cleanEnv(),
    });
  const after = async (act: () => unknown) => {
    await cluster.etcdctl(['del', '--prefix', '/same/']);
    await put({ '/same/a': '1', '/same/k': 'kept', '/same/y': '2', '/same/z': '3' });
    await act();
    return stored('/same/');
  };
  const expected = await after(() => byEtcdctl(text));
  const written = await client.txn.toText({ transaction: await read(text) });
  expect(await after(() => undefined)).not.toBe(expected);
  expect(await after(() => byEtcdctl(written.text))).toBe(expected);
  expect(await after(() => run(text, { noUndo: null }))).toBe(expected);
});

it('tells which comparison failed, although the else branch then makes it hold', async () => {
  await put({ '/which/a': '1', '/which/b': '2' });
  const text =
    'val("/which/a") = "1"\nval("/which/b") = "3"\n\nget /which/a\n\nput /which/b 3\nget /which/ --prefix';
  const failed = await run(text);
  expect(failed).toMatchObject({ branch: 'failure', held: [true, false] });
  expect(rowsOf(failed)).toEqual([['/which/b=2'], ['/which/a=1', '/which/b=3']]);
  expect(await run(text)).toMatchObject({ branch: 'success', held: [true, true], change: null });
});

it('runs a transaction that is at the limit of operations, without telling which comparison failed', async () => {
  const result = await run(`${'ver("/none") > "0"\n'.repeat(128)}\n\nget /none`);
  expect(result).toMatchObject({ branch: 'failure', held: null, results: [{ count: 0 }] });
});

it('a get takes its flags, and hides secrets', async () => {
  await put({ '/get/a': 'old', '/get/password': 'hunter2' });
  const before = await run('etcdctl put /get/a new');
  assert(before.kind === 'done');
  const newest = await run(`get /get/ --prefix --min-mod-rev=${before.revision}`);
  expect(newest).toMatchObject({ results: [{ count: 1 }] });
  expect(rowsOf(await run('etcdctl get /get/ --prefix'))).toEqual([['/get/a=new', '/get/password=••••••••']]);
  expect(rowsOf(await run(`etcdctl get /get/a --rev ${Number(before.revision) - 1}`))).toEqual([
    ['/get/a=old'],
  ]);
  expect(rowsOf(await run('etcdctl get /get/ --prefix --order=DESCEND --limit=1 --keys-only'))).toEqual([
    ['/get/password='],
  ]);
});

it('a delete of a range says what it will delete, and can be undone', async () => {
  await put({ '/del/a': '1', '/del/b': '2' });
  const before = await stored('/del/');
  const question = await run('etcdctl del --prefix /del/');
  assert(question.kind === 'confirm');
  expect(question.deletions.map(({ count, keys }) => [count, keys.map(toText)])).toEqual([
    [2, ['/del/a', '/del/b']],
  ]);
  expect(await stored('/del/')).toBe(before);

  const done = await run('etcdctl del --prefix /del/', question.confirmation);
  expect(rowsOf(done)).toEqual([['/del/a=1', '/del/b=2']]);
  assert(done.kind === 'done' && done.change !== null);
  await client.changes.undo({ change: done.change });
  await until('the keys are back', async () => (await stored('/del/')) === before);
});

it('a large range is read in part, is not loaded whole, and is deleted only after a word on undo', async () => {
  await putNumbered(cluster.endpoints[0] ?? '', '/large/', 11_000);
  const listed = await run('etcdctl get --prefix /large/');
  expect(listed).toMatchObject({ results: [{ count: 11_000, isCut: true }] });
  expect(rowsOf(listed)[0]).toHaveLength(1000);
  for (const text of ['get /large/ --prefix --sort-by=MODIFY', 'get /large/ --prefix\nput a b'])
    expect(await run(text)).toEqual({
      kind: 'flawed',
      flaw: { branch: 'success', index: 0, reason: 'large' },
    });

  const question = await run('del --prefix /large/', { noUndo: null });
  assert(question.kind === 'confirm');
  expect(question.confirmation.noUndo).toBe('large');
  expect(await run('del --prefix /large/', question.confirmation)).toMatchObject({
    change: null,
    results: [{ count: 11_000 }],
  });
});

it('a user who may write a key but not read it is told that there is no undo', async () => {
  const secured = await startCluster({ size: 1 });
  onTestFinished(() => secured.dispose());
  await enableAuth(secured);
  await secured.etcdctl(['--user=root:secret', 'role', 'grant-permission', 'alices', 'write', '/drop']);
  const asAlice = await connect(secured.endpoints, { name: 'alice', password: 'wonder land' });
  const transaction = await read(
    'ver("/alice/a") = "0"\nver("/alice/b") = "1"\n\n\nput /drop 1\nget /alice/ --prefix',
  );
  const question = await client.txn.run({ connection: asAlice, transaction });
  assert(question.kind === 'confirm');
  expect(question.confirmation.noUndo).toBe('unreadable');
  const done = await client.txn.run({ connection: asAlice, transaction, confirmed: question.confirmation });
  expect(done).toMatchObject({ held: [true, false], change: null, results: [{ count: null }, { count: 0 }] });
});
