import { afterAll, beforeAll, expect, it, onTestFinished, vi } from 'vitest';
import { silentLog } from '../../../src-main/base/log';
import { put } from '../../../src-main/etcd/calls/kv';
import { EtcdClient } from '../../../src-main/etcd/client/client';
import type { KeyValue } from '../../../src-main/etcd/gen/mvcc_pb';
import { countPrefix } from '../../../src-main/keys/edits';
import { rangesOf } from '../../../src-main/keys/folder';
import { removeInBatches } from '../../../src-main/keys/prefix-removal';
import { scan } from '../../../src-main/etcd/calls/scan';
import { startCluster, type TestCluster } from '../../support/etcd/etcd';
import { putAll } from '../../support/etcd/put-all';
import { kept } from '../../support/for-test';
import { copyOf, openChanges } from '../../support/keys/opened-changes';
import { connection, serveKeys } from '../../support/keys/served-keys';
import { writerOf } from '../../support/keys/writer';

let cluster: TestCluster;
let served: ReturnType<typeof serveKeys>;
const folder = (prefix: string, length: number, value: string) =>
  Array.from({ length }, (_, at) => [`${prefix}${at}`, value] as const);

beforeAll(async () => {
  cluster = await startCluster({ size: 1, flags: ['--max-txn-ops=10', '--max-request-bytes=8000'] });
  served = serveKeys(cluster.endpoints);
  await putAll(cluster.node('n1').clientUrl, [
    ...folder('/small/', 40, 'x'),
    ...folder('/large/', 40, 'x'.repeat(3000)),
    ...folder('/app/', 3, 'x'),
  ]);
});
afterAll(async () => {
  await served.dispose();
  await cluster.dispose();
});

const copy = (from: string, to: string) => served.changes.apply(copyOf(from, to, connection));

it.each(['/small/', '/large/'])('%s is duplicated on a server with low limits', async (prefix) => {
  expect(await copy(prefix, `/copy${prefix}`)).toMatchObject({ result: { written: 40, count: 0 } });
  const copies = await cluster.etcdctl(['get', '--prefix', `/copy${prefix}`]);
  expect(copies.replaceAll('/copy', '')).toBe(await cluster.etcdctl(['get', '--prefix', prefix]));
});

it('a second duplicate into the folder itself adds the rest, and copies no copy', async () => {
  await copy('/app/', '/app/old/');
  await cluster.etcdctl(['del', '/app/old/2']);
  expect(await copy('/app/', '/app/old/')).toMatchObject({ result: { written: 1 } });
  expect(await cluster.etcdctl(['get', '--prefix', '/app/old/old/'])).toBe('');
});

it('a copy tells the keys with a different value from the equal ones, and leaves them', async () => {
  await copy('/large/', '/twice/');
  for (const key of ['/twice/13', '/twice/7']) await cluster.etcdctl(['put', key, 'other']);
  const status = await served.changes.apply(copyOf('/large/', '/twice/', connection), ({ counts }) =>
    expect(counts).toMatchObject({ collision: 2, equal: 38 }),
  );
  expect(status).toMatchObject({ result: { written: 0 } });
});

it('a copy stops when its source turns into another cluster, and has no key of that one', async () => {
  const other = await startCluster({ size: 1 });
  const source = new EtcdClient({ endpoints: cluster.endpoints, log: silentLog });
  onTestFinished(async () => {
    source.dispose();
    await other.dispose();
  });
  await putAll(other.node('n1').clientUrl, folder('/small/', 40, 'foreign'));
  // The other cluster must have reached the revision of the copy.
  await putAll(other.node('n1').clientUrl, folder('/later/', 300, 'x'));
  const call = source.call.bind(source);
  vi.spyOn(source, 'call').mockImplementation(async (...asked: Parameters<typeof call>) => {
    const answer = await call(...asked);
    const hasValues = 'kvs' in answer && (answer.kvs as KeyValue[]).some(({ value }) => value.length > 0);
    if (hasValues) source.reconnect({ endpoints: other.endpoints });
    return answer;
  });
  const from = { kind: 'remote', id: 'source' } as const;
  const changes = kept(
    openChanges((ref) => (ref.kind === 'remote' && ref.id === from.id ? source : served.client)),
  );
  const copying = changes.apply(copyOf('/small/', '/mixed/', from, connection));
  const outcome: unknown = await copying.catch((error: unknown) => error);
  expect(await cluster.etcdctl(['get', '--prefix', '/mixed/'])).not.toContain('foreign');
  expect(outcome).toMatchObject({ code: 'OTHER_CLUSTER' });
});

it('a read that a compaction overtakes does not ask the user for another revision', async () => {
  const { signal } = new AbortController();
  const pages = scan(served.client, rangesOf({ prefix: Buffer.from('/small/') }), { signal });
  await pages.next();
  const { header } = await put(served.client, { key: Buffer.from('later') });
  await cluster.etcdctl(['compact', String(header?.revision)]);
  await expect(pages.next()).rejects.toMatchObject({ code: 'SCAN_COMPACTED' });
});

it('a copy and a removal name the key that is too long for their requests', async () => {
  const long = `/long/b${'x'.repeat(5000)}`;
  for (const key of ['/long/a', long]) await cluster.etcdctl(['put', key, 'x']);
  const key = `${long.slice(0, 100)}…`;
  expect(JSON.stringify(await copy('/long/', '/other/'))).toContain('/other/bxxx');

  const client = new EtcdClient({ endpoints: cluster.endpoints, log: silentLog });
  onTestFinished(() => client.dispose());
  const report = { signal: new AbortController().signal, deleted: () => undefined };
  const prefix = Buffer.from('/long/');
  const confirmed = await countPrefix(client, { prefix }, report);
  const removal = removeInBatches(writerOf(client), { prefix, confirmed, scope: 'existing' }, report);
  await expect(removal).rejects.toMatchObject({ code: 'REQUEST_TOO_LARGE', data: { key } });
});
