import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest';
import { silentLog as log } from '../../../src-main/base/log';
import { campaign, electedLeader, resign } from '../../../src-main/etcd/calls/election';
import { grantsOf } from '../../../src-main/etcd/calls/grants';
import { keyPages } from '../../../src-main/etcd/calls/key-pages';
import {
  ALL_KEYS,
  deleteRange,
  hasValue,
  put,
  putOperation,
  range,
  txn,
} from '../../../src-main/etcd/calls/kv';
import { grantLease, leaseTimeToLive, revokeLease } from '../../../src-main/etcd/calls/lease';
import { lock, unlock } from '../../../src-main/etcd/calls/lock';
import { EtcdClient } from '../../../src-main/etcd/client/client';
import { openCredentials } from '../../../src-main/etcd/client/credentials';
import { WatchSession } from '../../../src-main/etcd/watch/watch';
import { fill, numbered, raw, read } from '../../support/changes/requests';
import { startCluster, type TestCluster } from '../../support/etcd/etcd';
import { enableAuth } from '../../support/etcd/secured';
import { until } from '../../support/until';

let cluster: TestCluster;
let whole: EtcdClient;
const everything = { key: ALL_KEYS, rangeEnd: ALL_KEYS };
const text = (bytes: Uint8Array) => Buffer.from(bytes).toString();

function inNamespace(namespace: string, user = null): EtcdClient {
  const credentials = openCredentials({ user, tls: null, namespace });
  const client = new EtcdClient({ endpoints: cluster.endpoints, credentials, log });
  onTestFinished(() => client.dispose());
  return client;
}

beforeAll(async () => {
  cluster = await startCluster({ size: 1 });
  whole = new EtcdClient({ endpoints: cluster.endpoints, log });
  await fill(whole, '', { '/': 'before', '/kv/': 'the prefix itself', '/kv0': 'after', zz: 'last' });
});
afterAll(async () => {
  whole.dispose();
  await cluster.dispose();
});

test('reads, writes, transactions and a delete of everything stay inside the namespace', async () => {
  const client = inNamespace('/kv/');
  await put(client, { key: raw('a'), value: raw('1') });
  const swap = {
    compare: [hasValue(raw('a'), raw('1'))],
    success: [putOperation({ key: raw('b'), value: raw('2') })],
  };
  expect((await txn(client, swap)).succeeded).toBe(true);
  expect(await read(whole, '/kv/')).toEqual({ '': 'the prefix itself', a: '1', b: '2' });
  expect((await range(client, everything)).kvs.map(({ key }) => text(key))).toEqual(['a', 'b']);

  const { prevKvs } = await deleteRange(client, { ...everything, prevKv: true });
  expect(prevKvs.map(({ key }) => text(key))).toEqual(['a', 'b']);
  expect((await range(whole, everything)).kvs.map(({ key }) => text(key))).toEqual([
    '/',
    '/kv/',
    '/kv0',
    'zz',
  ]);
});

test('a listing in pages has each key of the namespace once', async () => {
  await fill(whole, '/list/', numbered(2500));
  let count = 0;
  for await (const page of keyPages(
    inNamespace('/list/'),
    everything,
    null,
    AbortSignal.timeout(20_000),
    1000,
  ))
    for (const run of page.runs()) count += run.count;
  expect(count).toBe(2500);
});

test('a watch of everything sees only the namespace', async () => {
  const seen: string[] = [];
  const startRevision = (await range(whole, { key: ALL_KEYS })).header.revision + 1n;
  const events = (all) =>
    seen.push(...all.map(({ kv, prevKv }) => `${text(kv.key)} ${prevKv && text(prevKv.key)}`));
  const watch = new WatchSession(
    inNamespace('/w/'),
    { ...everything, startRevision, prevKv: true },
    { events },
    log,
  );
  onTestFinished(() => watch.dispose());
  for (const key of ['/w/a', '/x', '/w/a']) await put(whole, { key: raw(key), value: raw('v') });
  await until('both events have come', () => seen.length === 2);
  expect(seen).toEqual(['a undefined', 'a a']);
});

test('locks and elections are held inside the namespace', async () => {
  const client = inNamespace('/held/');
  const { id: lease } = await grantLease(client, { ttl: 60 });
  const key = await lock(client, { name: raw('lock'), lease });
  const leader = await campaign(client, { name: raw('boss'), lease, value: raw('me') });
  expect(Object.keys(await read(whole, '/held/'))).toEqual([text(leader.key), text(key)]);
  expect(text((await electedLeader(client, raw('boss'))).key)).toBe(text(leader.key));
  await unlock(client, key);
  await resign(client, leader);
  expect(await read(whole, '/held/')).toEqual({});
});

test('a lease shows only its keys in the namespace, and is not revoked while it holds others', async () => {
  const client = inNamespace('/mine/');
  const { id } = await grantLease(whole, { ttl: 60 });
  await fill(whole, '', { '/mine/a': `1@${id}`, '/theirs/b': `2@${id}` });
  expect((await leaseTimeToLive(client, id, { keys: true })).keys.map(text)).toEqual(['a']);
  await expect(revokeLease(client, id)).rejects.toMatchObject({ code: 'LEASE_OUTSIDE_NAMESPACE' });

  await deleteRange(whole, { key: raw('/theirs/b') });
  await revokeLease(client, id);
  expect(await read(whole, '/mine/')).toEqual({});
});

test('a user who may use only the namespace may use all of it', async () => {
  await enableAuth(cluster);
  const client = inNamespace('/alice/', { name: 'alice', password: 'wonder land' });
  await put(client, { key: raw('a'), value: raw('1') });
  expect((await range(client, everything)).count).toBe(1n);
  const { write } = await grantsOf(client, 'alice');
  expect(write.map(({ key, rangeEnd }) => [...key, ...rangeEnd])).toEqual([[0, 0]]);
});
