import { afterAll, beforeAll, expect, it, onTestFinished, vi } from 'vitest';
import * as kv from '../../../src-main/etcd/calls/kv';
import { rangesOf } from '../../../src-main/keys/folder';
import { scan } from '../../../src-main/etcd/calls/scan';
import { compactTo, presentRevision } from '../../../src-main/members/alarm-steps';
import { startCluster, type TestCluster } from '../../support/etcd/etcd';
import { putAll } from '../../support/etcd/put-all';
import { connection, serveKeys } from '../../support/keys/served-keys';

let cluster: TestCluster;
let served: ReturnType<typeof serveKeys>;
/** Each has a smaller value than the one before. */
const names = Array.from({ length: 20 }, (_, at) => String(10 + at));

beforeAll(async () => {
  cluster = await startCluster({ size: 1 });
  served = serveKeys(cluster.endpoints);
  await putAll(
    cluster.node('n1').clientUrl,
    names.map((name, at) => [`/large/${name}`, 'x'.repeat(30_000 - at)] as const),
  );
});
afterAll(async () => {
  await served.dispose();
  await cluster.dispose();
});

it('the leases of a folder with large values are counted only on request', async () => {
  const place = { connection, path: Buffer.from('/large/') };
  expect(await served.keys.contents.peekLeased(place)).toBeNull();
  expect(await served.keys.contents.countLeased(place)).toBe(0);
});

it('a sort ends although etcd is compacted after each page, and reads each value once', async () => {
  const tree = await served.openTree();
  const { client } = served;
  const call = client.call.bind(client);
  let read = 0;
  const spy = vi.spyOn(client, 'call').mockImplementation(async (...asked) => {
    const page = await call(...asked);
    if (!page.kvs?.[0]?.value.length) return page;
    read += page.kvs.length;
    await cluster.etcdctl(['put', 'other', '']);
    await compactTo(client, await presentRevision(client));
    return page;
  });
  onTestFinished(() => spy.mockRestore());
  const rows = await served.sort(tree, '/large/', 'size');
  expect(await rows()).toEqual(names.toReversed());
  expect(read).toBe(names.length);
});

it('a scan takes no huge page when large values follow tiny ones', async () => {
  const sizes = [...Array<number>(16).fill(1), ...Array<number>(40).fill(1e6)];
  for (const [at, size] of sizes.entries())
    await kv.put(served.client, { key: Buffer.from(`/mixed/${10 + at}`), value: new Uint8Array(size) });
  const pages = [];
  for await (const { kvs } of scan(
    served.client,
    rangesOf({ prefix: Buffer.from('/mixed/') }),
    new AbortController(),
  ))
    pages.push(kvs.map(({ value }) => value.length));
  expect(pages.flat()).toEqual(sizes);
  expect(Math.max(...pages.map(({ length }) => length))).toBe(16);
});

it('a sort by revision reads no values', async () => {
  for (const name of ['b', 'c', 'a']) await cluster.etcdctl(['put', `/turns/${name}`, 'x']);
  const tree = await served.openTree();
  const spy = vi.spyOn(served.client, 'call');
  onTestFinished(() => spy.mockRestore());
  const rows = await served.sort(tree, '/turns/', 'revision');
  await expect.poll(() => rows()).toEqual(['b', 'c', 'a']);
  const pages = spy.mock.calls.map(([, request]) => request).filter(({ limit }) => limit);
  expect(new Set(pages.map(({ keysOnly }) => keysOnly))).toEqual(new Set([true]));
});

it('the answer for a key that does not exist names its cluster', async () => {
  const get = (key: string) => served.keys.get({ connection, key: Buffer.from(key), revision: null });
  expect((await get('none')).clusterId).toBe((await get('/large/10')).current?.clusterId ?? 'unknown');
});
