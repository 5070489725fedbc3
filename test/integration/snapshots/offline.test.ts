import { join } from 'node:path';
import { type MessageInitShape, toJson } from '@bufbuild/protobuf';
import { describe, expect, it } from 'vitest';
import { isFailure } from '../../../src-main/base/failure';
import { DisposableStore } from '../../../src-main/base/lifecycle';
import { silentLog } from '../../../src-main/base/log';
import {
  ALL_KEYS,
  type Compare,
  compact,
  deleteRange,
  put,
  range,
  rangeOperation,
  txn,
} from '../../../src-main/etcd/calls/kv';
import { grantLease, leaseTimeToLive, listLeases } from '../../../src-main/etcd/calls/lease';
import type { EtcdClient } from '../../../src-main/etcd/client/client';
import { pinnedTo } from '../../../src-main/etcd/client/pinned';
import { type RangeRequestSchema, RangeResponseSchema } from '../../../src-main/etcd/gen/kv_pb';
import { WatchSession } from '../../../src-main/etcd/watch/watch';
import { databaseOf } from '../../../src-main/local/data/stored-versions';
import { openSnapshot } from '../../../src-main/snapshots/open-snapshot';
import { etcdFolders, isLast, type TestCluster } from '../../support/etcd/etcd';
import { bytes, clientOf, keysOf, start, textsOf } from '../../support/etcd/histories';
import { putNumbered } from '../../support/etcd/put-all';
import { RandomHistory } from '../../support/etcd/random-history';
import { startRestored } from '../../support/etcd/restored';
import { forTest, kept } from '../../support/for-test';
import { openSearches, outcomeOf } from '../../support/keys/searches';
import { serveHistory } from '../../support/keys/served-history';
import { launcher } from '../../support/launcher';
import { scaled } from '../../support/matrix';

const ALL = { key: ALL_KEYS, rangeEnd: ALL_KEYS };
const SEEDS = Array.from({ length: scaled(1, 5) }, (_, index) => index + 1);

async function save(cluster: TestCluster): Promise<string> {
  const file = join(cluster.data, 'saved.db');
  await cluster.etcdctl(['snapshot', 'save', file]);
  return file;
}

async function open(file: string) {
  const { endpoint, facts } = await forTest(openSnapshot(launcher, file));
  return { endpoint, facts, offline: clientOf([endpoint]) };
}

/** The answer with only the revision of its header, or the code of its failure. */
function read(client: EtcdClient, request: MessageInitShape<typeof RangeRequestSchema>) {
  return range(client, request).then(
    (answer) => [answer.header?.revision, toJson(RangeResponseSchema, { ...answer, header: undefined })],
    (error: unknown) => (isFailure(error) ? error.code : error),
  );
}

/** The events from a revision on, up to the last one, which must have some. */
async function eventsOf(client: EtcdClient, startRevision: bigint, last: bigint): Promise<unknown[]> {
  const seen: unknown[] = [];
  const hex = (_: string, value: unknown) => (typeof value === 'bigint' ? String(value) : value);
  const plain = (kv?: { key: Uint8Array; value: Uint8Array }) =>
    kv && JSON.stringify({ ...kv, key: kv.key.join(), value: Buffer.from(kv.value).toString() }, hex);
  const session = kept(
    new WatchSession(
      client,
      { ...ALL, startRevision, prevKv: true },
      {
        events: (events) =>
          seen.push(...events.map(({ type, kv, prevKv }) => [type, plain(kv), plain(prevKv)])),
        gap: (gap) => seen.push(gap),
        uncertain: () => undefined,
        wentBack: () => seen.push('went back'),
      },
      silentLog,
    ),
  );
  await expect.poll(() => session.revision).toBe(last);
  return seen;
}

async function leasesOf(client: EtcdClient) {
  const ids = [...(await listLeases(client))].sort();
  const lives = await Promise.all(ids.map((id) => leaseTimeToLive(client, id, { keys: true })));
  return lives.map(({ id, grantedTtl, keys }) => ({
    id,
    grantedTtl,
    keys: keys.map((key) => key.join()).sort(),
  }));
}

describe.each(etcdFolders())('a snapshot of etcd $version, opened without a server', (etcd) => {
  const { folder, version } = etcd;

  async function started() {
    const { cluster, node } = await start({ folder, size: 1 });
    return { cluster, node, live: clientOf(cluster.endpoints) };
  }

  it.each(SEEDS)(
    'answers as the cluster that made it and as the restored one, after random history %i',
    async (seed) => {
      const { cluster, live } = await started();
      const random = new RandomHistory(seed);
      const compacted = await random.writeAndCompact(live, scaled(100, 400));
      const revision = (await put(live, { key: bytes('last') })).header?.revision ?? 0n;
      const file = await save(cluster);
      const { offline, facts } = await open(file);
      const restored = clientOf((await forTest(startRestored(folder, file))).endpoints);

      const keys = Number((await range(live, ALL)).count);
      expect(facts).toMatchObject({ revision, compactedRevision: compacted, keys, hasChecksum: true });
      expect([version.slice(0, 3), null]).toContain(facts.version);
      for (const real of [live, restored]) {
        for (let at = compacted - 1n; at <= revision + 1n; at++)
          expect(await read(offline, { ...ALL, revision: at })).toEqual(
            await read(real, { ...ALL, revision: at }),
          );
        for (const from of [compacted - 1n, compacted + 1n, revision])
          expect(await eventsOf(offline, from, revision)).toEqual(await eventsOf(real, from, revision));
        expect(await leasesOf(offline)).toEqual(await leasesOf(real));
      }

      const someRevision = () => compacted + BigInt(random.below(Number(revision - compacted)));
      const seldom = () => (random.below(5) === 0 ? someRevision() : 0n);
      for (let round = 0; round < scaled(100, 500); round++) {
        const request = {
          ...random.range(),
          revision: seldom(),
          limit: BigInt(random.below(6)),
          countOnly: random.below(6) === 0,
          sortOrder: random.below(3),
          minModRevision: seldom(),
          maxCreateRevision: seldom(),
        };
        expect(await read(offline, request)).toEqual(await read(live, request));
        const compare: Compare = {
          ...random.range(),
          result: random.below(4),
          ...(random.below(2) === 0
            ? { target: 2, targetUnion: { case: 'modRevision', value: seldom() } }
            : { target: 3, targetUnion: { case: 'value', value: bytes(`${random.below(9)}`) } }),
        };
        const transaction = { compare: [compare], success: [rangeOperation(random.range())] };
        const [ours, theirs] = await Promise.all([txn(offline, transaction), txn(live, transaction)]);
        const outcome = ({ succeeded, responses }: typeof ours) => [
          succeeded,
          responses.map(({ response }) => response.case === 'responseRange' && response.value.kvs),
        ];
        expect(outcome(ours)).toEqual(outcome(theirs));
      }
    },
  );

  it('shows the versions of a key, the deleted keys and the tree at a revision', async () => {
    const { cluster, live } = await started();
    for (const key of ['d/a', 'd/a', 'd/a', 'd/b']) await put(live, { key: bytes(key), value: bytes(key) });
    await deleteRange(live, { key: bytes('d/a'), rangeEnd: bytes('d/c') });
    await put(live, { key: bytes('d/a') });
    await compact(live, { revision: 3n, physical: true });
    const { endpoint } = await open(await save(cluster));
    const { ofKey, deletedIn, client } = serveHistory([endpoint]);
    expect(await (await ofKey('d/a')).texts()).toEqual(['v1', 'deleted 6', 'v3', 'v2', 'compacted 3']);
    expect((await deletedIn('d/')).keys).toEqual(['d/b 6']);
    const [now, then] = [keysOf(client), keysOf(pinnedTo(client, 5n))];
    await expect.poll(() => [textsOf(now), textsOf(then)]).toEqual([['d/a'], ['d/a', 'd/b']]);
  });

  it('may be a member’s own database, whose revision a restore has raised', async () => {
    const { cluster, live } = await started();
    await new RandomHistory(9).write(live, 20);
    const raising = version.startsWith('3.4.') ? [] : ['--bump-revision=1000000000000', '--mark-compacted'];
    const restored = await forTest(startRestored(folder, await save(cluster), raising));
    const real = clientOf(restored.endpoints);
    const revision = (await range(real, ALL)).header?.revision ?? 0n;
    const answers = (client: EtcdClient) =>
      Promise.all([0n, 5n, revision - 1n, revision].map((at) => read(client, { ...ALL, revision: at })));
    const expected = await answers(real);
    await restored.node('n1').kill('SIGTERM');
    const { offline, facts } = await open(databaseOf(restored.node('n1').dataFolder));
    expect(facts).toMatchObject({ revision, hasChecksum: false });
    expect(await answers(offline)).toEqual(expected);
  });

  if (!isLast(etcd)) return;

  it('lists its leases in the order in which they would expire', async () => {
    const { cluster, live } = await started();
    for (const [at, ttl] of [900, 300, 600].entries()) await grantLease(live, { id: BigInt(at + 1), ttl });
    const { offline } = await open(await save(cluster));
    expect(await listLeases(offline)).toEqual([2n, 3n, 1n]);
    expect(await leaseTimeToLive(offline, 2n)).toMatchObject({ ttl: 300, grantedTtl: 300 });
    await expect(leaseTimeToLive(offline, 4n)).rejects.toMatchObject({ code: 'LEASE_NOT_FOUND' });
  });

  it('lists thousands of keys, sorts and searches them, and replays large values', async () => {
    const { cluster, node, live } = await started();
    await putNumbered(node.clientUrl, 'n/', 5000);
    for (const fill of 'cab')
      await put(live, { key: bytes(`large/${fill}`), value: Buffer.alloc(700_000, fill) });
    const revision =
      (await deleteRange(live, { key: bytes('n/3'), rangeEnd: bytes('n/4') })).header?.revision ?? 0n;
    const { offline } = await open(await save(cluster));
    const large = { key: bytes('large/'), rangeEnd: bytes('large0') };
    for (const request of [
      { key: bytes('n/1'), rangeEnd: bytes('n/5'), limit: 700n },
      { key: bytes('n/1'), rangeEnd: ALL_KEYS, revision: revision - 1n, keysOnly: true },
      ...[2, 3, 4].map((sortTarget) => ({ ...large, sortTarget, sortOrder: 2, limit: 1n })),
    ])
      expect(await read(offline, request)).toEqual(await read(live, request));
    expect(await eventsOf(offline, 1n, revision)).toEqual(await eventsOf(live, 1n, revision));
    const [ours, theirs] = [keysOf(offline), keysOf(live)];
    await expect.poll(() => [ours, theirs].map(({ keys }) => keys.index.size)).toEqual([3892, 3892]);
    expect(textsOf(ours)).toEqual(textsOf(theirs));
    const search = openSearches(offline, kept(new DisposableStore())).start({
      text: 'bbb',
      target: 'values',
    });
    expect((await outcomeOf(search)).keys).toEqual(['large/b']);
  });
});
