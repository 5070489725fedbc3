import { afterAll, beforeAll, describe, expect, it, onTestFinished, vi } from 'vitest';
import { silentLog } from '../../../src-main/base/log';
import { put } from '../../../src-main/etcd/calls/kv';
import { grantLease } from '../../../src-main/etcd/calls/lease';
import { EtcdClient } from '../../../src-main/etcd/client/client';
import { readSubtree, writeSubtree } from '../../../src-main/keys/subtree';
import { etcdFolders, startCluster, type TestCluster } from '../../support/etcd/etcd';
import { writerOf } from '../../support/keys/writer';

const text = (string: string) => new TextEncoder().encode(string);
const change = (key: string, value: string | null, modRevision = '0') => ({
  key: text(key),
  value: value === null ? null : text(value),
  modRevision,
});

describe.each(etcdFolders())('a folder edited as a whole in etcd $version', ({ folder }) => {
  let cluster: TestCluster;
  let client: EtcdClient;
  beforeAll(async () => {
    cluster = await startCluster({ folder, size: 1 });
    client = new EtcdClient({ endpoints: cluster.endpoints, log: silentLog });
  });
  afterAll(async () => {
    client.dispose();
    await cluster.dispose();
  });
  const read = (prefix: string) => readSubtree(client, text(prefix), {});
  const write = (prefix: string, changes: ReturnType<typeof change>[]) =>
    writeSubtree(writerOf(client), { prefix: text(prefix), changes }, {});

  it('is saved completely or not at all, and keeps its leases', async () => {
    await grantLease(client, { id: 7n, ttl: 600 });
    for (const key of ['a/1', 'a/2']) await put(client, { key: text(key), value: text('old'), lease: 7n });
    const [one, two] = (await read('a/')) ?? [];
    const changes = [change('a/1', '', one?.modRevision), change('a/3', 'new')];
    expect(await write('a/', [...changes, change('a/2', 'taken')])).toEqual({ saved: false });
    expect(await read('a/')).toEqual([one, two]);
    expect(await write('a/', [...changes, change('a/2', null, two?.modRevision)])).toMatchObject({
      saved: true,
    });
    expect(await read('a/')).toMatchObject([
      { value: text(''), lease: one?.lease },
      { key: text('a/3'), lease: null },
    ]);
  });

  it('is refused after its first large values', async () => {
    for (let at = 0; at < 8; at++)
      await put(client, { key: text(`large/${at}`), value: new Uint8Array(200_000) });
    const call = vi.spyOn(client, 'call');
    onTestFinished(() => call.mockRestore());
    expect(await read('large/')).toBeNull();
    expect(call.mock.calls.map(([, request]) => request)).toMatchObject([{ limit: 2n }]);
  });

  it('is not saved over another value at the same revision, as after a restore', async () => {
    await put(client, { key: text('r/1'), value: text('theirs') });
    const [one] = (await read('r/')) ?? [];
    const over = (value: string) => [{ ...change('r/1', 'mine', one?.modRevision), read: text(value) }];
    expect(await write('r/', over('old'))).toEqual({ saved: false });
    expect(await write('r/', over('theirs'))).toMatchObject({ saved: true });
  });

  it.each([
    [true, 'put', 'other'],
    [false, 'put', 'list/0/weight'],
    [false, 'put', 'list/0/new'],
    [false, 'del', 'list/0/weight'],
  ])('with a list whose items moved is saved (%s) after: %s %s', async (saved, verb, path) => {
    const at = `${verb} ${path}/`;
    await write(at, [change(`${at}list/0/url`, 'a'), change(`${at}list/0/weight`, '1')]);
    const keys = (await read(at)) ?? [];
    await cluster.etcdctl([verb, at + path, ...(verb === 'put' ? ['0'] : [])]);
    const changes = [change(`${at}list/0/url`, 'b', keys[0]?.modRevision)];
    const guarded = [{ prefix: text(`${at}list/`), keys }];
    expect(await writeSubtree(writerOf(client), { prefix: text(at), changes, guarded }, {})).toMatchObject({
      saved,
    });
  });

  it('stays within the conditions that etcd allows when many keys change', async () => {
    const keys = Array.from({ length: 100 }, (_, at) => `m/${at}`);
    await write(
      'm/',
      keys.map((key) => change(key, '')),
    );
    const [one] = (await read('m/')) ?? [];
    const changes = keys.map((key) => ({ ...change(key, 'new', one?.modRevision), read: text('') }));
    expect(await write('m/', changes)).toMatchObject({ saved: true });
  });

  it('is read only while it is small', async () => {
    const add = (name: string) =>
      write(
        'b/',
        Array.from({ length: 128 }, (_, at) => change(`b/${name}${at}`, '')),
      );
    await Promise.all(['w', 'x', 'y'].map(add));
    expect(await read('b/')).toHaveLength(384);
    await add('z');
    await put(client, { key: text('c/1'), value: new Uint8Array(200_000) });
    expect([await read('b/'), await read('c/')]).toEqual([null, null]);
  });
});
