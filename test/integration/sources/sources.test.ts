import { mkdtemp, readdir, readFile, rm, stat, symlink, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';
import { toText } from '@shared/bytes';
import { exportFormats } from '@shared/contract/key-formats';
import type { ConnectionSource, ExportRequest } from '@shared/contract/sources';
import { afterAll, beforeAll, describe, expect, it, vi } from 'vitest';
import { DisposableStore } from '../../../src-main/base/lifecycle';
import { silentLog } from '../../../src-main/base/log';
import { UserTokens } from '../../../src-main/etcd/auth/token';
import { deleteRange, put } from '../../../src-main/etcd/calls/kv';
import { EtcdClient } from '../../../src-main/etcd/client/client';
import { plainSecurity } from '../../../src-main/etcd/tls/security';
import { CommandLog } from '../../../src-main/etcdctl/command-log';
import { Jobs } from '../../../src-main/jobs/jobs';
import { type ExportNeeds, findSecret, startExport } from '../../../src-main/sources/exports';
import type { OpenSource } from '../../../src-main/sources/source';
import { Sources } from '../../../src-main/sources/sources';
import { Values } from '../../../src-main/values/values';
import { scenarioEtcds, startCluster, type TestCluster } from '../../support/etcd/etcd';
import { putAll, putNumbered } from '../../support/etcd/put-all';
import { enableAuth } from '../../support/etcd/secured';
import { launcher } from '../../support/launcher';
import { until } from '../../support/until';

const { signal } = new AbortController();
const bytes = (text: string) => Buffer.from(text);
const listed = (keys: readonly string[], folders: readonly string[] = []) => ({
  keys: keys.map(bytes),
  folders: folders.map(bytes),
});

function sourceOf(prefix: string, more: Partial<ConnectionSource> = {}): ConnectionSource {
  return { kind: 'connection', connection: { kind: 'remote', id: 'anyone' }, prefix: bytes(prefix), ...more };
}

async function pairsOf(source: OpenSource, from?: string) {
  const pairs = [];
  for await (const page of source.pages({ signal, ...(from && { from: bytes(from) }) }))
    pairs.push(...page.map(({ key, value }) => [Buffer.from(key), Buffer.from(value)] as const));
  return pairs;
}

describe.each(scenarioEtcds())('sources of keys in etcd $version', ({ folder: etcd }) => {
  const store = new DisposableStore();
  const jobs = store.add(new Jobs({ log: silentLog }));
  let cluster: TestCluster;
  let client: EtcdClient;
  let sources: Sources;
  let needs: ExportNeeds;
  let folder: string;

  beforeAll(async () => {
    cluster = store.add(await startCluster({ folder: etcd, size: 1 }));
    folder = await mkdtemp(join(tmpdir(), 'quorate-sources-'));
    store.defer(() => rm(folder, { recursive: true }));
    const { endpoints } = cluster;
    client = store.add(new EtcdClient({ endpoints, log: silentLog }));
    const credentials = { security: plainSecurity, tokens: new UserTokens('alice', 'wonder land') };
    const alice = store.add(new EtcdClient({ endpoints, log: silentLog, credentials }));
    sources = await Sources.open(join(folder, 'transfer'), {
      client: (ref) => (ref.kind === 'remote' && ref.id === 'alice' ? alice : client),
    });
    const values = store.add(new Values({ launcher, messageOf: () => null }));
    needs = { sources, jobs, values, commands: new CommandLog() };
    await putNumbered(endpoints.join(), '/many/', 3000);
    await putAll(endpoints.join(), [
      ...['/alice/a', '/alice/b/1', '/alice/b/2', '/bob'].map((key) => [key, key] as const),
      ['/app/name', 'shop'],
      ['/app/password', 'hunter2'],
      ['/packed/config', gzipSync('{"password":"hunter2"}')],
      ['/raw/empty', ''],
      [Buffer.from('/raw/\xff\0', 'latin1'), Uint8Array.of(0xfe, 0, 10)],
    ]);
  });
  afterAll(() => store.dispose());

  async function keysOf(source: ConnectionSource, from?: string): Promise<string[]> {
    const opened = await sources.open(source, signal);
    const keys = (await pairsOf(opened, from)).map(([key]) => String(key));
    if (from === undefined) expect(opened.count).toBe(keys.length);
    return keys;
  }

  function start(prefix: string, more: Partial<ExportRequest> = {}) {
    const target = { kind: 'path', path: join(folder, 'export') } as const;
    const job = startExport(
      { source: sourceOf(prefix), format: 'quorate', secrets: 'include', target, ...more },
      needs,
    );
    const status = () => jobs.state.value.jobs.find(({ id }) => id === job)?.status;
    const ended = until('the export ends', () => status()?.state !== 'running' && status());
    return { job, ended, file: { path: target.path, name: 'export' } };
  }

  it('a prefix gives its keys, also from a key on, and the empty one gives all', async () => {
    expect(await keysOf(sourceOf('/alice/b/'))).toEqual(['/alice/b/1', '/alice/b/2']);
    expect(await keysOf(sourceOf('/alice/'), '/alice/b')).toEqual(['/alice/b/1', '/alice/b/2']);
    expect(await keysOf(sourceOf(''))).toHaveLength(3009);
  });

  it('a source stays at the revision at which it was opened', async () => {
    const key = bytes('/then');
    await put(client, { key, value: bytes('old') });
    const opened = await sources.open(sourceOf('/then'), signal);
    await deleteRange(client, { key });
    expect(await pairsOf(opened)).toEqual([[key, bytes('old')]]);
    expect(await keysOf(sourceOf('/then', { revision: String(opened.revision) }))).toEqual(['/then']);
  });

  it('a selection has its keys and folders, without the exceptions', async () => {
    const picked = listed(['/raw/empty', '/gone'], ['/alice/']);
    const selection = { kind: 'listed', ...picked, except: listed(['/alice/b/1']) } as const;
    expect(await keysOf(sourceOf('', { selection }))).toEqual(['/alice/a', '/alice/b/2', '/raw/empty']);
    expect(await keysOf(sourceOf('', { selection: { kind: 'listed', ...listed([]) } }))).toEqual([]);
  });

  it('a filter leaves the keys that the tree shows', async () => {
    const filter = { text: bytes('MANY/299'), ignoreCase: true };
    const selection = { kind: 'listed', ...listed([], ['']), filter } as const;
    expect(await keysOf(sourceOf('', { selection }))).toEqual(
      ['', 0, 1, 2, 3, 4, 5, 6, 7, 8, 9].map((end) => `/many/299${end}`),
    );
  });

  it('a thousand hits of a search take a few calls', async () => {
    const hits = Array.from({ length: 1000 }, (_, at) => `/many/${at * 3}`);
    sources.findHitsWith((search) => (search === 'kept' ? hits.map((key) => ({ key: bytes(key) })) : null));
    const calls = vi.spyOn(client, 'call');
    const hitsOf = (search: string) => keysOf(sourceOf('', { selection: { kind: 'search', search } }));
    expect(await hitsOf('kept')).toEqual(hits.toSorted());
    expect(calls.mock.calls.length).toBeLessThan(30);
    calls.mockRestore();
    await expect(hitsOf('forgotten')).rejects.toMatchObject({ code: 'NOT_FOUND' });
  });

  it.each(['quorate', 'etcdctl-json'] as const)(
    'an export as %s is private and gives the same bytes',
    async (format) => {
      const { ended, file } = start('/raw/', { format });
      expect(await ended).toMatchObject({ state: 'done', result: { count: 2 } });
      expect((await stat(file.path)).mode & 0o777).toBe(0o600);
      const read = store.add(await sources.open({ kind: 'file', file, format, prefix: bytes('') }, signal));
      expect(await pairsOf(read)).toEqual(await pairsOf(await sources.open(sourceOf('/raw/'), signal)));
    },
  );

  it('what etcdctl writes is read from an upload', async () => {
    const json = bytes(await cluster.etcdctl(['get', '--prefix', '/raw/', '-w', 'json']));
    const path = await sources.transfers.upload(null, json.subarray(0, 50));
    await sources.transfers.upload(path, json.subarray(50));
    const file = { path, name: 'keys.json' };
    const read = store.add(
      await sources.open({ kind: 'file', file, format: 'etcdctl-json', prefix: bytes('') }, signal),
    );
    expect(await pairsOf(read)).toEqual(await pairsOf(await sources.open(sourceOf('/raw/'), signal)));
  });

  it('an export for a browser is deleted once it was fetched', async () => {
    const { job, ended } = start('/bob', { target: { kind: 'download', name: 'bob.jsonl' } });
    await ended;
    const piece = await sources.transfers.download(job, 0);
    expect(String(piece)).toContain('{"key":"/bob","value":"/bob"}');
    expect(await sources.transfers.download(job, piece.length)).toHaveLength(0);
    await expect(sources.transfers.download(job, 0)).rejects.toMatchObject({ code: 'TRANSFER_GONE' });
  });

  it('an export that fails or is cancelled leaves the earlier file, and nothing else', async () => {
    await writeFile(join(folder, 'export'), 'earlier');
    expect(await start('/raw/', { format: 'yaml' }).ended).toMatchObject({
      trouble: { failure: { code: 'FORMAT_CANNOT_HOLD' } },
    });
    const { job, ended, file } = start('/many/');
    const cancelling = jobs.state.onChange(() => {
      const { progress, status } = jobs.state.value.jobs.at(-1) ?? {};
      if (progress && status?.state === 'running' && !status.cancelling)
        queueMicrotask(() => void jobs.cancel(job));
    });
    expect(await ended).toMatchObject({ state: 'cancelled' });
    await cancelling.dispose();
    expect(await readFile(file.path, 'utf8')).toBe('earlier');
    expect((await readdir(folder)).filter((name) => name.startsWith('export'))).toEqual(['export']);
  });

  it('an export replaces nothing but a regular file', async () => {
    const path = join(folder, 'link');
    await symlink(folder, path);
    expect(await start('/bob', { target: { kind: 'path', path } }).ended).toMatchObject({
      trouble: { failure: { code: 'PATH_TAKEN' } },
    });
  });

  it('secrets are found before an export, also in compressed values', async () => {
    const found = async (prefix: string) => {
      const key = await findSecret(sourceOf(prefix), needs, signal);
      return key && toText(key);
    };
    expect(await found('/alice/')).toBeNull();
    expect(await found('/app/')).toBe('/app/password');
    expect(await found('/packed/')).toBe('/packed/config');
  });

  it.each(exportFormats)('a masked export as %s has no secret and cannot be imported', async (format) => {
    const { ended, file } = start('/app/', { format, secrets: 'mask' });
    expect(await ended).toMatchObject({ state: 'done', result: { count: 2, masked: 1 } });
    expect(await readFile(file.path, 'utf8')).not.toMatch(/hunter2|aHVudGVyMg/);
    if (format === 'script') return;
    await expect(
      sources.open({ kind: 'file', file, format, prefix: bytes('') }, signal),
    ).rejects.toMatchObject({
      code: 'KEY_FILE_MASKED',
    });
  });

  it('a user who may read only some keys gets those, and is told so', async () => {
    await enableAuth(cluster);
    const connection = { kind: 'remote', id: 'alice' } as const;
    const open = (prefix: string) => sources.open(sourceOf(prefix, { connection }), signal);
    expect(await keysOf(sourceOf('', { connection }))).toEqual(['/alice/a', '/alice/b/1', '/alice/b/2']);
    expect(await open('/')).toMatchObject({ isPartial: true });
    expect(await open('/alice/')).toMatchObject({ isPartial: false });
    await expect(open('/bob')).rejects.toMatchObject({ code: 'PERMISSION_DENIED' });
  });
});
