import { expect, it, onTestFinished } from 'vitest';
import { DisposableStore } from '../../../src-main/base/lifecycle';
import { pause } from '../../../src-main/base/live';
import { silentLog } from '../../../src-main/base/log';
import { put } from '../../../src-main/etcd/calls/kv';
import { grantLease } from '../../../src-main/etcd/calls/lease';
import { Maintenance } from '../../../src-main/etcd/gen/maintenance_pb';
import { EtcdChannel } from '../../../src-main/etcd/client/channel';
import { identify } from '../../../src-main/etcd/client/identify';
import { EtcdClient } from '../../../src-main/etcd/client/client';
import { countPrefix, getAtMember, removePrefix } from '../../../src-main/keys/edits';
import { removeInBatches } from '../../../src-main/keys/prefix-removal';
import { leaseSource } from '../../../src-main/leases/source';
import { compactTo, presentRevision } from '../../../src-main/members/alarm-steps';
import { firstEtcd, startCluster, type TestCluster, twin } from '../../support/etcd/etcd';
import { startProxy } from '../../support/etcd/proxies';
import { putAll } from '../../support/etcd/put-all';
import { TcpProxy } from '../../support/tcp-proxy';
import { writerOf } from '../../support/keys/writer';

const folder = { prefix: Buffer.from('x/') };

/** Two clusters with so many keys in the folder, and a client whose address leads to the first. */
async function start(flags: readonly string[], firstKeys: number, secondKeys: number) {
  const store = new DisposableStore();
  onTestFinished(() => store.dispose());
  const clientOf = (url: string) => store.add(new EtcdClient({ endpoints: [url], log: silentLog }));
  async function filled(length: number) {
    const [url = ''] = store.add(await startCluster({ size: 1, flags })).endpoints;
    await putAll(
      url,
      Array.from({ length }, (_, at) => [`x/${10_000 + at}`, ''] as const),
    );
    return { port: Number(new URL(url).port), client: clientOf(url) };
  }
  const [first, second] = await Promise.all([filled(firstKeys), filled(secondKeys)]);
  const proxy = store.add(await TcpProxy.open(first.port));
  return { store, first, second, proxy, clientOf, client: clientOf(proxy.url) };
}

it.each([
  ['with their own IDs', [], 5],
  ['with one ID, of which the second is ahead', twin, 20],
  ['with one ID, of which the second is behind', twin, 0],
])('a load balancer in front of two clusters %s blocks writes', async (_, flags, secondKeys) => {
  const { store, second, proxy, client } = await start(flags, 5, secondKeys);
  const observer = store.add(new EtcdChannel(proxy.url, { lineage: client.lineage }));
  const poll = () =>
    observer.unary(Maintenance.method.status, {}).then(() => client.lineage.clusterIdentity.isMixed);
  await poll();
  proxy.balanceTo(second.port);
  await client.check();
  await expect.poll(poll, { timeout: 10_000 }).toBe(true);
  const write = () => put(client, { key: Buffer.from('k'), value: Buffer.from('v') });
  await expect(write()).rejects.toMatchObject({ code: 'DIFFERENT_CLUSTERS' });

  client.reconnect({ endpoints: [proxy.url] });
  await expect(write()).resolves.toBeDefined();
});

it('behind a load balancer, connections leave a member without a leader, but only for one that has one', async () => {
  const store = new DisposableStore();
  onTestFinished(() => store.dispose());
  const [cutOff, led] = await Promise.all(
    [3, 1].map(async (size) => store.add(await startCluster({ size }))),
  );
  if (!cutOff || !led) throw new Error('no clusters');
  const portOf = ({ endpoints }: TestCluster) => Number(new URL(endpoints[0] ?? '').port);
  const proxy = store.add(await TcpProxy.open(portOf(cutOff)));
  const open = () => store.add(new EtcdChannel(proxy.url));
  const [observer, caller, withoutStatus] = [open(), open(), open()];
  let losses = 0;
  for (const channel of [observer, caller, withoutStatus]) channel.onLost(() => losses++);
  const { status } = Maintenance.method;
  const haveLeader = () =>
    Promise.all([
      observer.unary(status, {}).then(
        ({ leader }) => leader !== 0n,
        () => null,
      ),
      caller.unary(status, {}, { needsLeader: true }).then(
        () => true,
        () => false,
      ),
      identify(withoutStatus).then((id) => typeof id === 'bigint'),
    ]);
  await expect.poll(haveLeader).toEqual([true, true, true]);

  for (const name of ['n2', 'n3']) await cutOff.node(name).kill();
  await expect.poll(haveLeader).toEqual([false, false, false]);
  for (let turn = 0; turn < 30; turn++) await Promise.all([haveLeader(), pause(100)]);
  expect(losses).toBe(0);

  proxy.balanceTo(portOf(led));
  await expect.poll(haveLeader).toEqual([true, true, true]);
  expect(losses).toBe(3);
});

it('a forwarded port that is switched back and forth leads to one cluster at a time', async () => {
  const { first, second, proxy, client } = await start([], 1, 2);
  for (const [port, count] of [
    [first.port, 1],
    [second.port, 2],
    [first.port, 1],
    [second.port, 2],
  ] as const) {
    proxy.redirect(port);
    expect(await countPrefix(client, folder)).toMatchObject({ count });
  }
  expect(client.lineage.clusters.value).toBeNull();
});

it.each([
  ['two pages', 1000, false],
  ['two batches of a page', 2000, false],
  ['two pages, and has compacted its history', 1000, true],
])('a deletion ends when a cluster with its ID takes over between %s', async (_, after, compacts) => {
  const { second, proxy, client } = await start(twin, 2500, 2600);
  if (compacts) {
    for (let n = 0; n < 10; n++) await put(second.client, { key: Buffer.from('later') });
    await compactTo(second.client, await presentRevision(second.client));
  }
  const confirmed = await countPrefix(client, folder);
  const deleted = (count: number) => {
    if (count === after) proxy.redirect(second.port);
  };
  const report = { signal: new AbortController().signal, deleted };
  await expect(
    removeInBatches(writerOf(client), { ...folder, confirmed, scope: 'existing' }, report),
  ).rejects.toMatchObject({ code: 'OTHER_CLUSTER' });
  expect(await countPrefix(second.client, folder)).toMatchObject({ count: 2600 });
});

it('nothing that was confirmed is done in another history of the same cluster ID', async () => {
  const { first, second, proxy, client } = await start(twin, 3, 3);
  for (const each of [first, second]) await grantLease(each.client, { ttl: 600, id: 7n });
  const confirmed = await countPrefix(client, folder);
  const leases = leaseSource(() => client);
  const expected = leases.present();
  await put(client, { key: Buffer.from('later'), value: Buffer.from('') });
  proxy.redirect(second.port);
  const again = await countPrefix(client, folder);

  const refused = { code: 'OTHER_CLUSTER' };
  await expect(removePrefix(writerOf(client), folder, confirmed)).rejects.toMatchObject(refused);
  await expect(leases.keepAlive(7n, undefined, expected)).rejects.toMatchObject(refused);
  await expect(leases.revoke(7n, undefined, expected)).rejects.toMatchObject(refused);
  expect(await removePrefix(writerOf(client), folder, again)).toMatchObject({ deleted: 3 });
});

it('a read from a member’s own store does not come from the cache of etcd’s gRPC proxy', async () => {
  const { first, clientOf } = await start([], 0, 0);
  const address = await startProxy(firstEtcd().folder, 'grpc-proxy', first.client.endpoints);
  const [client, key] = [clientOf(`http://${address}`), Buffer.from('k')];
  await expect.poll(() => getAtMember(client, key), { timeout: 20_000 }).toMatchObject({ current: null });
  await put(first.client, { key, value: key });
  expect(await getAtMember(client, key)).toMatchObject({ current: { version: '1' } });
});
