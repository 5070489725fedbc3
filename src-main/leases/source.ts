import { prefixEnd } from '@shared/bytes';
import { Failure } from '../base/failure';
import type { Disposable } from '../base/lifecycle';
import type { EtcdClient } from '../etcd/client/client';
import type { ExpectedCluster } from '../etcd/expected-cluster';
import { range } from '../etcd/calls/kv';
import { grantLease, keepAliveOnce, type LeaseLife, leaseTimeToLive, revokeLease } from '../etcd/calls/lease';
import { pageLimiter } from '../etcd/calls/page-limit';
import { keysFor } from '../etcd/calls/value-pages';
import { type LeaseListing, leaseLister } from './listing';

/** A source of leases: a cluster, or a test's. Failures are `Failure`s. */
export interface LeaseSource {
  /** TOO_OLD_FOR before etcd 3.3. */
  list(signal: AbortSignal): Promise<LeaseListing>;
  /** The leases of the keys that start with `prefix`. PERMISSION_DENIED, LEASE_SEARCH_TOO_WIDE. */
  ofKeys(prefix: Uint8Array, signal: AbortSignal): Promise<ReadonlySet<bigint>>;
  /** LEASE_NOT_FOUND; with `keys` also PERMISSION_DENIED; OTHER_CLUSTER as for `revoke`. */
  timeToLive(
    id: bigint,
    options: ExpectedCluster & {
      keys: boolean;
      signal?: AbortSignal | undefined;
      heldAs?: string;
      maxBytes?: number;
    },
  ): Promise<LeaseLife>;
  grant(
    lease: { ttl: number; id: bigint },
    signal?: AbortSignal,
  ): Promise<{ readonly id: bigint; readonly ttl: number }>;
  /** Returns the new TTL in seconds. LEASE_NOT_FOUND, and OTHER_CLUSTER as for `revoke`. */
  keepAlive(id: bigint, signal?: AbortSignal, expected?: ExpectedCluster): Promise<number>;
  /** Returns the revision after it. OTHER_CLUSTER when another cluster or history answers than the one that is meant. */
  revoke(id: bigint, signal?: AbortSignal, expected?: ExpectedCluster): Promise<bigint>;
  /** See `HeldWrites.holdJob`. */
  holdJob(signal: AbortSignal): Promise<void>;
  /** See `Lineage.present`. */
  present(): ExpectedCluster;
  /** Calls `listener` when `present` has become another cluster or history. */
  onOtherHistory(listener: () => void): Disposable;
  /** Calls `listener` when the connection has new settings, such as another user. */
  onReconnect(listener: () => void): Disposable;
}

/**
 * The leases of a cluster. Calls `client` for each request, since a connection may get another client; fails as
 * `client` does.
 */
export function leaseSource(client: () => EtcdClient): LeaseSource {
  client();
  return {
    list: leaseLister(client),
    ofKeys: (prefix, signal) => leasesOfKeys(client(), prefix, signal),
    timeToLive: async (id, { signal, ...options }) =>
      leaseTimeToLive(client(), id, { ...options, ...(signal && { signal }) }),
    grant: (lease, unsent) => grantLease(client(), lease, { unsent }),
    keepAlive: (id, signal, expected) =>
      keepAliveOnce(client(), id, { ...expected, ...(signal && { signal }) }),
    revoke: (id, unsent, expected) => revokeLease(client(), id, { unsent, ...expected }),
    holdJob: (signal) => client().held.holdJob('revokeLeases', signal),
    present: () => client().lineage.present,
    onOtherHistory: (listener) => client().lineage.onWentBack(listener),
    onReconnect: (listener) => client().onReconnect(listener),
  };
}

/** Keys that one search reads at most, and in one call. */
const SEARCHED_KEYS = 10_000;
const PAGE = 250;
/** The same in bytes, roughly: etcd does not tell the size of a value in advance. */
const SEARCHED_BYTES = 32 * 2 ** 20;
const PAGE_BYTES = 2 ** 20;

/** Reads the values, too, when the keys alone show no lease: with `keys_only`, etcd 3.7 answers from its index, which has no leases. */
async function leasesOfKeys(
  client: EtcdClient,
  prefix: Uint8Array,
  signal: AbortSignal,
  keysOnly = true,
): Promise<ReadonlySet<bigint>> {
  const all = { key: prefix, rangeEnd: prefixEnd(prefix) };
  const counted = await range(client, { ...all, countOnly: true }, { signal });
  const count = Number(counted.count);
  if (count > SEARCHED_KEYS) throw new Failure('LEASE_SEARCH_TOO_WIDE', { count, limit: SEARCHED_KEYS });
  const asked = { ...all, keysOnly, revision: counted.header?.revision ?? 0n };
  const leases = new Set<bigint>();
  const affordable = pageLimiter(client, keysOnly, signal);
  let limit = await affordable(keysOnly ? Math.min(PAGE, count) : 1, [], count);
  for (let read = 0, brought = 0, key = prefix; read < count;) {
    if (brought > SEARCHED_BYTES) throw new Failure('LEASE_SEARCH_TOO_WIDE', { count, limit: read });
    const { kvs } = await range(client, { ...asked, key, limit: BigInt(limit) }, { signal });
    for (const { lease } of kvs) if (lease !== 0n) leases.add(lease);
    const bytes = kvs.reduce((sum, kv) => sum + kv.key.length + kv.value.length, 0);
    [read, brought] = [read + limit, brought + bytes];
    key = Buffer.concat([kvs.at(-1)?.key ?? key, Uint8Array.of(0)]);
    if (kvs.length === 0) break;
    limit = Math.min(keysFor(PAGE_BYTES, limit, { keys: kvs.length, bytes }), PAGE);
    if (read < count) limit = await affordable(limit, kvs, count);
  }
  return keysOnly && count > 0 && leases.size === 0 ? leasesOfKeys(client, prefix, signal, false) : leases;
}
