import { describe, expect, it } from 'vitest';
import { silentLog } from '../../../src-main/base/log';
import {
  compact,
  deleteOperation,
  deleteRange,
  put,
  putOperation,
  range,
  txn,
} from '../../../src-main/etcd/calls/kv';
import { pinnedTo } from '../../../src-main/etcd/client/pinned';
import { Keyspace } from '../../../src-main/keys/keyspace';
import { etcdSource } from '../../../src-main/keys/source/etcd-source';
import { etcdFolders, startCluster } from '../../support/etcd/etcd';
import { textsOf } from '../../support/etcd/histories';
import { startProxy } from '../../support/etcd/proxies';
import { putAll } from '../../support/etcd/put-all';
import { enableAuth } from '../../support/etcd/secured';
import { forTest, kept } from '../../support/for-test';
import { connection, serveHistory } from '../../support/keys/served-history';
import { until } from '../../support/until';

const bytes = (text: string) => Buffer.from(text);
const soon = { timeout: 20_000 };

describe.each(etcdFolders())('history in etcd $version', ({ folder }) => {
  /** A new cluster after these steps, which have the revisions from 2 on. `a=1` puts a key, and `-a` deletes it. */
  async function after(steps: string) {
    const cluster = await forTest(startCluster({ folder, size: 1 }));
    const served = serveHistory(cluster.endpoints);
    async function write(more: string): Promise<void> {
      for (const step of more.split(' ')) {
        const [key = '', value = ''] = step.split('=');
        if (key.startsWith('-')) await deleteRange(served.client, { key: bytes(key.slice(1)) });
        else await put(served.client, { key: bytes(key), value: bytes(value) });
      }
    }
    await write(steps);
    return { ...served, cluster, write };
  }

  it('a key has its versions across deletions, follows changes, and ends at a compaction', async () => {
    const { ofKey, write, client, recorded } = await after('a=1 a=2 a=3 -a b=1 a=4 a=5');
    const { texts } = await ofKey('a');
    expect(await texts()).toEqual(['v2', 'v1', 'deleted 5', 'v3', 'v2', 'v1', 'start 1']);
    expect(recorded.map(({ command }) => command.flags)).toEqual([['--prev-kv', '--rev=2']]);
    await write('-a a=6');
    await compact(client, { revision: 3n });
    await expect
      .poll(texts, soon)
      .toEqual(['v1', 'deleted 9', 'v2', 'v1', 'deleted 5', 'v3', 'v2', 'compacted 3']);
  });

  it('any version is found, with its secrets masked', async () => {
    const steps = Array.from({ length: 40 }, (_, at) => `a={"n":${at + 1},"password":"hunter2"} b=1`);
    const { ofKey, history, client } = await after(steps.join(' '));
    await compact(client, { revision: 11n });
    const rows = await (await ofKey('a')).rows();
    expect(rows.at(-2)).toMatchObject({ version: 5, hasPrevious: false });
    for (const row of rows.filter((each) => each.kind === 'version')) {
      const [found] = await history.versions({ connection, key: bytes('a'), ...row, count: 1 });
      expect(found).toMatchObject({ version: row.version, revision: String(2 * row.version) });
      expect(found?.preview.line).toContain(String(row.version));
      expect(found?.preview.line).not.toContain('hunter2');
    }
  });

  it('a folder lists the keys whose last change is a deletion', async () => {
    const { deletedIn, client } = await after('d/a=1 d/b=1 d/c=1 e=1 -d/a -d/c -e d/c=2 -d/b');
    expect((await deletedIn('d/')).keys).toEqual(['d/b 10', 'd/a 6']);
    // The value that was deleted at the compaction's own revision is gone.
    await compact(client, { revision: 6n });
    expect((await deletedIn('')).keys).toEqual(['d/b 10', 'e 8']);
  });

  it('a transaction names all of its keys, until it is compacted', async () => {
    const { history, client, write } = await after('a=1 b=1');
    await txn(client, { success: [putOperation({ key: bytes('c') }), deleteOperation({ key: bytes('a') })] });
    await write('b=2');
    const { keys } = await history.transaction({ connection, revision: '4' });
    expect(keys.map(({ key, isDeleted }) => [String(Buffer.from(key)), isDeleted])).toEqual([
      ['c', false],
      ['a', true],
    ]);
    await compact(client, { revision: 4n });
    await expect(history.transaction({ connection, revision: '4' })).rejects.toMatchObject({
      code: 'REVISION_COMPACTED',
    });
  });

  it('a pinned client lists and reads the past, and cannot write', async () => {
    const { client, write } = await after('a=1 b=1 a=2 -b c=1');
    const past = pinnedTo(client, 3n);
    const keyspace = kept(new Keyspace(etcdSource(past, silentLog), silentLog));
    await until('the keys are listed', () => keyspace.status.value.phase.kind === 'live');
    await write('d=1');
    const { kvs, header } = await range(past, { key: bytes('a') });
    expect([String(Buffer.from(kvs[0]?.value ?? [])), header?.revision]).toEqual(['1', 3n]);
    expect([textsOf(keyspace), keyspace.status.value.revision]).toEqual([['a', 'b'], '3']);
    await expect(put(past, { key: bytes('a') })).rejects.toMatchObject({ code: 'READ_ONLY' });
  });

  it('a user who may read only a prefix gets that part', { tags: ['long'] }, async () => {
    const { cluster, client } = await after('x=1 /alice/a=1 /bob/a=1 -/alice/a -/bob/a /alice/b=1');
    await compact(client, { revision: 3n });
    await enableAuth(cluster);
    const { deletedIn, ofKey, history, signal } = serveHistory(cluster.endpoints, ['alice', 'wonder land']);
    expect(await deletedIn('/')).toMatchObject({ keys: ['/alice/a 5'], state: { isPartial: true } });
    expect(await (await ofKey('/alice/a')).texts()).toEqual(['deleted 5', 'v1', 'compacted 3']);
    expect((await ofKey('/bob/a')).state.failure?.code).toBe('PERMISSION_DENIED');
    expect((await (await history.span({ connection }, { signal })).next()).value).toEqual({
      oldest: '3',
      newest: '7',
    });
    expect(await history.transaction({ connection, revision: '5' })).toMatchObject({ isPartial: true });
  });

  it('is found through the gRPC proxy', { tags: ['long'] }, async () => {
    const { cluster, client: direct } = await after('x=1 d/a=1 -d/a d/a=2 d/b=1 -d/b x=2');
    await compact(direct, { revision: 2n });
    const proxy = await startProxy(folder, 'grpc-proxy', cluster.endpoints);
    const { client, deletedIn, ofKey } = serveHistory([`http://${proxy}`]);
    await until('the proxy answers', () => range(client, { key: bytes('x') }));
    expect((await deletedIn('d/')).keys).toEqual(['d/b 7']);
    expect(await (await ofKey('d/a')).texts()).toEqual(['v1', 'deleted 4', 'v1', 'compacted 2']);
  });

  it(
    'a long history is replayed only as far as the user asks',
    { tags: ['long'], timeout: 180_000 },
    async () => {
      const { cluster, ofKey, deletedIn, write } = await after('a=1 -a d/old=1 -d/old');
      await putAll(
        cluster.endpoints[0] ?? '',
        Array.from({ length: 21_000 }, () => ['busy', '1'] as const),
      );
      await write('a=2');
      const recent = await ofKey('a');
      expect([await recent.texts(), recent.state.hasMore]).toEqual([['v1', 'unsearched 1007'], true]);
      expect(await (await ofKey('a', 1)).texts()).toEqual(['v1', 'deleted 3', 'v1', 'start 1']);
      expect(await deletedIn('d/')).toMatchObject({ keys: [], state: { hasMore: true } });
      expect(await deletedIn('', 1)).toMatchObject({ keys: ['d/old 5'], state: { hasMore: false } });
      expect(await (await ofKey('busy')).texts(20_998)).toEqual(['v2', 'v1', 'unsearched 6']);
    },
  );
});
