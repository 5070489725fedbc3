import { expect, it, onTestFinished } from 'vitest';
import { DisposableStore } from '../../../src-main/base/lifecycle';
import { silentLog } from '../../../src-main/base/log';
import { put } from '../../../src-main/etcd/calls/kv';
import { grantLease } from '../../../src-main/etcd/calls/lease';
import { Maintenance } from '../../../src-main/etcd/gen/maintenance_pb';
import { EtcdChannel } from '../../../src-main/etcd/links/channel';
import { EtcdClient } from '../../../src-main/etcd/links/client';
import { countPrefix, removePrefix } from '../../../src-main/keys/edits';
import { removeInBatches } from '../../../src-main/keys/prefix-removal';
import { leaseSource } from '../../../src-main/leases/source';
import { startCluster, twin } from '../../support/etcd/etcd';
import { putAll } from '../../support/etcd/put-all';
import { TcpProxy } from '../../support/tcp-proxy';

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
  return { store, first, second, proxy, client: clientOf(proxy.url) };
}

it.each([
  ['with their own IDs', [], 5],
  ['with one ID, of which the second is ahead', twin, 20],
  ['with one ID, of which the second is behind', twin, 0],
])('a load balancer in front of two clusters %s blocks writes', async (_, flags, secondKeys) => {
  const { store, second, proxy, client } = await start(flags, 5, secondKeys);
  const observer = store.add(new EtcdChannel(proxy.url, { lineage: client.lineage }));
  const poll = () => observer.unary(Maintenance.method.status, {}).then(() => client.lineage.sights.isMixed);
  await poll();
  proxy.balanceTo(second.port);
  await client.check();
  await expect.poll(poll, { timeout: 10_000 }).toBe(true);
  const write = () => put(client, { key: Buffer.from('k'), value: Buffer.from('v') });
  await expect(write()).rejects.toMatchObject({ code: 'DIFFERENT_CLUSTERS' });

  client.reconnect({ endpoints: [proxy.url] });
  await expect(write()).resolves.toBeDefined();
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

it('a running deletion ends when a cluster with the same ID and a higher revision takes over', async () => {
  const { second, proxy, client } = await start(twin, 1500, 1600);
  const confirmed = await countPrefix(client, folder);
  const deleted = (count: number) => {
    if (count === 1000) proxy.redirect(second.port);
  };
  const report = { signal: new AbortController().signal, deleted };
  await expect(
    removeInBatches(client, { ...folder, confirmed, scope: 'existing' }, report),
  ).rejects.toMatchObject({ code: 'OTHER_CLUSTER' });
  expect(await countPrefix(second.client, folder)).toMatchObject({ count: 1600 });
});

it('nothing that was confirmed is done in another history of the same cluster ID', async () => {
  const { first, second, proxy, client } = await start(twin, 3, 3);
  for (const each of [first, second]) await grantLease(each.client, { ttl: 600, id: 7n });
  const confirmed = await countPrefix(client, folder);
  const leases = leaseSource(() => client);
  const meant = leases.present();
  await put(client, { key: Buffer.from('later'), value: Buffer.from('') });
  proxy.redirect(second.port);
  const again = await countPrefix(client, folder);

  const refused = { code: 'OTHER_CLUSTER' };
  await expect(removePrefix(client, folder, confirmed)).rejects.toMatchObject(refused);
  await expect(leases.keepAlive(7n, undefined, meant)).rejects.toMatchObject(refused);
  await expect(leases.revoke(7n, undefined, meant)).rejects.toMatchObject(refused);
  expect(await removePrefix(client, folder, again)).toMatchObject({ deleted: 3 });
});
