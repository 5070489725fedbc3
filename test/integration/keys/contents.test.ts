import { randomBytes } from 'node:crypto';
import { prefixEnd } from '@shared/bytes';
import type { ConnectionRef } from '@shared/contract/base/connection-ref';
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest';
import { silentLog } from '../../../src-main/base/log';
import { putOperation, range, txn } from '../../../src-main/etcd/calls/kv';
import { AlarmRequest_AlarmAction, AlarmType, Maintenance } from '../../../src-main/etcd/gen/maintenance_pb';
import { EtcdClient } from '../../../src-main/etcd/client/client';
import { openCredentials } from '../../../src-main/etcd/client/credentials';
import { storeKind } from '../../../src-main/keys/contents/store-kind';
import { etcdFolders, startCluster, type TestCluster } from '../../support/etcd/etcd';
import { putField } from '../../support/keys/field';
import { putAll } from '../../support/etcd/put-all';
import { until } from '../../support/until';
import { copyOf } from '../../support/keys/opened-changes';
import { connection, readOnly, serveKeys } from '../../support/keys/served-keys';
import { TcpProxy } from '../../support/tcp-proxy';

const bytes = (text: string) => Buffer.from(text);
/** More than one batch of the sort. Each `n` occurs once. */
const many = Array.from({ length: 2300 }, (_, at) => ({ name: `k${at}`, n: (at * 7919) % 2300 }));

const withV2 = etcdFolders().filter(({ version }) => /^3\.[45]\./.test(version));

it.for(withV2.slice(-1))('a v2 store of etcd $version is recognised over a slow link', async ({ folder }) => {
  const cluster = await startCluster({ folder, size: 1, flags: ['--enable-v2=true'] });
  onTestFinished(() => cluster.dispose());
  const { clientUrl, clientPort } = cluster.node('n1');
  await (await fetch(`${clientUrl}/v2/keys/routes?value=x`, { method: 'PUT' })).text();
  const proxy = await TcpProxy.open(clientPort);
  onTestFinished(() => proxy.dispose());
  proxy.slow({ delayMs: 1600, bytesPerSecond: 1_000_000 });
  const spec = { endpoints: [proxy.url], user: null, tls: null, roundTripMs: 4000 };
  const client = new EtcdClient({ ...spec, credentials: openCredentials(spec), log: silentLog });
  onTestFinished(() => client.dispose());
  expect(await storeKind(client, new AbortController().signal)).toBe('v2');
});

describe.each(etcdFolders())('the contents of etcd $version', ({ folder }) => {
  const hasV2 = withV2.some((each) => each.folder === folder);
  let cluster: TestCluster;
  let served: ReturnType<typeof serveKeys>;
  beforeAll(async () => {
    cluster = await startCluster({ folder, size: 1, flags: hasV2 ? ['--enable-v2=true'] : [] });
    served = serveKeys(cluster.endpoints);
  });
  afterAll(async () => {
    await served.dispose();
    await cluster.dispose();
  });

  const write = (...pairs: (readonly [string, string | Buffer])[]) =>
    txn(served.client, {
      success: pairs.map(([key, value]) => putOperation({ key: bytes(key), value: Buffer.from(value) })),
    });
  async function under(prefix: string) {
    const { kvs } = await range(served.client, { key: bytes(prefix), rangeEnd: prefixEnd(bytes(prefix)) });
    return kvs.map(({ key, value }) =>
      [key.subarray(prefix.length), value].map((part) => Buffer.from(part).toString('latin1')),
    );
  }
  async function valuePreviews(key: string, fields: string[] = [], known: string | null = null) {
    return (
      await served.keys.contents.valuePreviews({ connection, keys: [{ key: bytes(key), known }], fields })
    )[0];
  }
  const copy = (from: string, to: string, target: ConnectionRef = connection) =>
    served.changes.apply(copyOf(from, to, readOnly, target));

  it('tell a v2 store and a Kubernetes store from others, whatever the keys are called', async () => {
    const kind = () => served.keys.contents.store({ connection });
    expect(await kind()).toBe('other');
    await (await fetch(`${cluster.node('n1').clientUrl}/v2/keys/routes?value=x`, { method: 'PUT' })).text();
    expect(await kind()).toBe(hasV2 ? 'v2' : 'other');
    await write(['/registry/namespaces/shop', 'of a service registry']);
    expect(await kind()).toBe('other');
    await write(['compact_rev_key', '12']);
    expect(await kind()).toBe('kubernetes');
    await putField(cluster.endpoints);
    await cluster.etcdctl(['del', 'compact_rev_key']);
    expect(await kind()).toBe('kubernetes');
  });

  it('are glanced at, unless they are as they are known', async () => {
    const known = String((await write(['/glanced', 'one'])).header?.revision);
    expect(await valuePreviews('/glanced')).toMatchObject({
      preview: { line: 'one' },
      size: 3,
      modRevision: known,
      lease: null,
    });
    expect(await valuePreviews('/glanced', [], known)).toBe('unchanged');
    await write(['/glanced', 'three']);
    expect(await valuePreviews('/glanced', [], known)).toMatchObject({ size: 5 });
    await cluster.etcdctl(['del', '/glanced']);
    expect(await valuePreviews('/glanced', [], known)).toBeNull();
  });

  it.each([
    ['/service/shop/status', '.optime', '9007199254740993'],
    ['/nested', '.ids', '[9007199254740993]'],
    ['/encoded/gzip-of-json', '.items[1]', 'kettle'],
    ['/service/shop/members/pg-1', '.conn_url', 'postgres://app:••••••••@10.0.2.1:5432/postgres'],
    ['/secret', '.data.password', '••••••••'],
  ])('of %s have the field %s exact, decoded and masked', async (key, field, text) => {
    await write(
      ['/nested', '{"ids":[9007199254740993]}'],
      ['/secret', '{"data":{"password":"hunter2"},"kind":"Secret"}'],
    );
    const seen = await valuePreviews(key, [field]);
    expect(seen).toMatchObject({ fields: { [field]: text } });
    expect(JSON.stringify(seen)).not.toContain('hunter2');
  });

  it.each([
    ['/hidden/password', 'hunter2', '••••••••'],
    ['/hidden/token', btoa('{"id":"hunter2"}'), '••••••••'],
    ['/hidden/env', 'PORT=1\nDB_PASS=hunter2', 'PORT=1 DB_PASS=••••••••'],
  ])('of %s hide its secret', async (key, value, line) => {
    await write([key, value]);
    expect(await valuePreviews(key)).toMatchObject({ preview: { line } });
  });

  it('count the leased keys of a folder at any depth', async () => {
    expect(await served.keys.contents.countLeased({ connection, path: bytes('cilium/') })).toBe(3);
    expect(await served.keys.contents.peekLeased({ connection, path: bytes('cilium/') })).toBe(3);
  });

  it('are sorted by metadata, with subfolders, and without the folder’s own key or what a search hides', async () => {
    const tree = await served.openTree();
    const bySize = await served.sort(tree, '/service/shop/', 'size');
    expect(await bySize()).toEqual(['members', 'leader', 'initialize', 'history', 'config', 'status']);
    expect(await (await served.sort(tree, '/service/shop/', 'lease'))(5)).toEqual(['leader']);
    expect(await (await served.sort(tree, '/apisix/routes/', 'value'))()).toEqual(['1', '2']);
    const filtered = await served.sort(await served.openTree('st'), '/service/shop/', 'size');
    expect(await filtered()).toEqual(['history', 'status']);
  });

  it('are sorted by a field as a plain sort does it, and stay so while keys change', async () => {
    for (let at = 0; at < many.length; at += 100)
      await write(...many.slice(at, at + 100).map(({ name, n }) => [`/many/${name}`, `{"n":${n}}`] as const));
    const rows = await served.sort(await served.openTree(), '/many/', { field: '.n' });
    const all = async () => (await Promise.all([0, 500, 1000, 1500, 2000].map((from) => rows(from)))).flat();
    const sorted = many.toSorted((a, b) => a.n - b.n).map(({ name }) => name);
    await expect.poll(all).toEqual(sorted);

    await write(
      ['/many/k0', '{"n":1e9}'],
      ['/many/new', '{"n":-1}'],
      ['/many/sub/a', '1'],
      ['/many/sub/b', '2'],
    );
    await cluster.etcdctl(['del', '/many/k1', '--prefix']);
    const left = sorted.filter((name) => !/^k[01]/.test(name));
    await expect.poll(all).toEqual(['sub', 'new', ...left, 'k0']);
    await cluster.etcdctl(['del', '/many/sub/', '--prefix']);
    await expect.poll(() => rows(0, 1)).toEqual(['new']);
  });

  it('are duplicated byte for byte, also into the folder itself, and with values that fill a request', async () => {
    for (const name of ['a', 'b']) await write([`/encoded/${name}`, randomBytes(1_400_000)]);
    for (const prefix of ['/encoded/', '/many/']) {
      const before = await under(prefix);
      expect(await copy(prefix, `${prefix}z/`)).toMatchObject({
        result: { written: before.length, count: 0 },
      });
      expect(await under(`${prefix}z/`)).toEqual(before);
    }
  });

  it('are not duplicated over a key that exists, nor to a read-only connection', async () => {
    await write(['/mine/config.yaml', 'mine']);
    expect(await copy('/myapp/', '/mine/', readOnly)).toMatchObject({
      trouble: { failure: { code: 'READ_ONLY' } },
    });
    expect(await copy('/myapp/', '/mine/')).toMatchObject({ result: { written: 3 } });
    expect(await under('/mine/')).toContainEqual(['config.yaml', 'mine']);
  });

  it('are duplicated as far as was reported when that is cancelled', { tags: ['long'] }, async () => {
    await putAll(
      cluster.node('n1').clientUrl,
      Array.from({ length: 6000 }, (_, at) => [`/whole/${at}`, 'x'] as const),
    );
    const { job } = await served.changes.start(copyOf('/whole/', '/part/', connection));
    const reported = () => served.jobs.state.value.jobs.find(({ id }) => id === job)?.progress?.done ?? 0;
    await until('some keys are written', () => reported() > 0);
    await served.jobs.cancel(job);
    await served.changes.endOf({ job });
    expect(await under('/part/')).toHaveLength(reported());
  });

  it('are not duplicated beyond the quota', async () => {
    const { header } = await served.client.call(Maintenance.method.status, {});
    const alarm = { action: AlarmRequest_AlarmAction.ACTIVATE, alarm: AlarmType.NOSPACE };
    await served.client.call(Maintenance.method.alarm, { ...alarm, memberID: header?.memberId ?? 0n });
    expect(await copy('/myapp/', '/full/')).toMatchObject({ trouble: { failure: { code: 'NO_SPACE' } } });
    expect(await under('/full/')).toEqual([]);
  });
});
