import { expect, it, onTestFinished, vi } from 'vitest';
import { DisposableStore } from '../../../src-main/base/lifecycle';
import { silentLog } from '../../../src-main/base/log';
import { put } from '../../../src-main/etcd/calls/kv';
import { KV } from '../../../src-main/etcd/gen/kv_pb';
import { WatchCreateRequest_FilterType } from '../../../src-main/etcd/gen/watch_pb';
import { EtcdClient } from '../../../src-main/etcd/client/client';
import { type WatchRange, WatchSession } from '../../../src-main/etcd/watch/watch';
import { firstEtcd, startCluster, twin } from '../../support/etcd/etcd';
import { startProxy } from '../../support/etcd/proxies';
import { putAll } from '../../support/etcd/put-all';
import { TcpProxy } from '../../support/tcp-proxy';
import { until } from '../../support/until';

function testStore(): DisposableStore {
  const store = new DisposableStore();
  onTestFinished(() => store.dispose());
  return store;
}

/** A member with so many keys, each in a revision of its own. Returns its endpoint. */
async function filled(prefix: string, length: number): Promise<string> {
  const [url = ''] = testStore().add(await startCluster({ size: 1, flags: twin })).endpoints;
  await putAll(
    url,
    Array.from({ length }, (_, at) => [`${prefix}${at}`, ''] as const),
  );
  return url;
}

async function proxiedClient(url: string): Promise<EtcdClient> {
  const address = await startProxy(firstEtcd().folder, 'grpc-proxy', [url]);
  return testStore().add(new EtcdClient({ endpoints: [`http://${address}`], log: silentLog }));
}

async function watchAll(client: EtcdClient, startRevision: bigint, more: Partial<WatchRange> = {}) {
  const revisions: number[] = [];
  const wentBack = vi.fn();
  const watch = new WatchSession(
    client,
    { key: Uint8Array.of(0), rangeEnd: Uint8Array.of(0), startRevision, ...more },
    {
      events: (events) => revisions.push(...events.map(({ kv }) => Number(kv?.modRevision))),
      gap: vi.fn(),
      uncertain: vi.fn(),
      wentBack,
    },
    silentLog,
  );
  testStore().add(watch);
  await until('the watch is open', () => watch.state.value.kind === 'open');
  return { revisions, wentBack };
}

it('a watch through etcd’s gRPC proxy gets all of a long history, beside one that is up to date', async () => {
  const client = await proxiedClient(await filled('a', 2500));
  await watchAll(client, 0n);
  const { revisions } = await watchAll(client, 2n);
  await until('the first batch is there', () => revisions.length >= 1000);
  await put(client, { key: Buffer.from('last') });
  await until('the last put is there', () => revisions.includes(2502));
  expect(revisions).toEqual(Array.from({ length: 2501 }, (_, at) => at + 2));
});

it('a filter that leaves nothing of the first batch loses no later event', async () => {
  const client = await proxiedClient(await filled('a', 1500));
  await client.call(KV.method.deleteRange, { key: Buffer.from('a0') });
  await watchAll(client, 0n);
  const { revisions } = await watchAll(client, 2n, { filters: [WatchCreateRequest_FilterType.NOPUT] });
  await until('the deletion is there', () => revisions.length > 0);
  expect(revisions).toEqual([1502]);
});

it.each([
  ['a key', '', [3, 7]],
  ['a prefix', 'l', [3, 4, 5, 7]],
])('a watch of %s through the proxy gets only what it asked for', async (_, end, wanted) => {
  const client = await proxiedClient(await filled('a', 1));
  for (const key of ['k', 'k\0', 'k\xff\xff', 'l', 'k'])
    await put(client, { key: Buffer.from(key, 'latin1') });
  const { revisions } = await watchAll(client, 2n, { key: Buffer.from('k'), rangeEnd: Buffer.from(end) });
  await until('the last put is there', () => revisions.includes(7));
  expect(revisions).toEqual(wanted);
});

it('a watch notices a restore behind the proxy that happened while the computer slept', async () => {
  const [before, after] = await Promise.all([filled('a', 5), filled('b', 10)]);
  const backend = testStore().add(await TcpProxy.open(Number(new URL(before).port)));
  const { revisions, wentBack } = await watchAll(await proxiedClient(backend.url), 2n);
  await until('the keys are there', () => revisions.length === 5);

  vi.useFakeTimers({ toFake: ['Date'], now: Date.now() + 60_000, shouldAdvanceTime: true });
  onTestFinished(() => void vi.useRealTimers());
  backend.redirect(Number(new URL(after).port));
  await until('the watch goes on', () => wentBack.mock.calls.length > 0 || revisions.length > 5);
  expect(wentBack).toHaveBeenCalledOnce();
  expect(revisions).toHaveLength(5);
});
