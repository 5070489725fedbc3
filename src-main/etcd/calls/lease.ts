import { startsWith } from '@shared/bytes';
import { Failure } from '../../base/failure';
import { pause } from '../../base/live';
import { Lease } from '../gen/lease_pb';
import { hexId } from '../ids';
import { linkedAbort } from '../signals';
import type { CallOptions } from '../client/call-options';
import type { EtcdClient } from '../client/client';

export interface LeaseLife {
  readonly id: bigint;
  /** The granted TTL, in seconds. */
  readonly grantedTtl: number;
  /** Whole seconds left. */
  readonly ttl: number;
  /** Keys attached to the lease, within the connection's namespace; empty unless asked for. */
  readonly keys: readonly Uint8Array[];
  /** How many more are outside the namespace. */
  readonly keysOutside?: number;
}

/** Far longer than etcd grants. Seconds. */
const UNCOUNTED_TTL = 9_200_000_000;

/**
 * Grants a lease of `ttl` seconds; etcd extends a very short one. Without `id`, or with 0, etcd chooses the ID.
 * LEASE_EXISTS, LEASE_TTL_TOO_LARGE.
 */
export async function grantLease(
  client: EtcdClient,
  { ttl, id = 0n }: { readonly ttl: number; readonly id?: bigint },
  options?: CallOptions,
): Promise<{ readonly id: bigint; readonly ttl: number }> {
  const answer = await client.call(Lease.method.leaseGrant, { TTL: BigInt(ttl), ID: id }, options);
  return { id: answer.ID, ttl: Number(answer.TTL) };
}

/**
 * Revokes a lease, which deletes its keys, and returns the revision after that. LEASE_NOT_FOUND. Leases have no namespace, so a
 * connection with one reads the keys first: LEASE_OUTSIDE_NAMESPACE when some are not its own.
 */
export async function revokeLease(client: EtcdClient, id: bigint, options?: CallOptions): Promise<bigint> {
  if (client.namespace.length > 0) {
    const { keysOutside: keys = 0 } = await leaseTimeToLive(client, id, { ...options, keys: true });
    if (keys > 0) throw new Failure('LEASE_OUTSIDE_NAMESPACE', { lease: hexId(id), keys });
  }
  const { header } = await client.call(Lease.method.leaseRevoke, { ID: id }, options);
  return header?.revision ?? 0n;
}

/**
 * The remaining time of a lease, and its keys if asked for. Any member forwards the question to the leader, which
 * alone keeps the time. LEASE_NOT_FOUND, NO_LEADER. To see the keys, a user needs the right to read each of them, else
 * PERMISSION_DENIED.
 */
export async function leaseTimeToLive(
  client: EtcdClient,
  id: bigint,
  { keys = false, ...options }: CallOptions & { readonly keys?: boolean } = {},
): Promise<LeaseLife> {
  const answer = await client.call(Lease.method.leaseTimeToLive, { ID: id, keys }, options);
  const [ttl, grantedTtl] = [Number(answer.TTL), Number(answer.grantedTTL)];
  // etcd also reports a negative time for an overdue lease, but together with its granted TTL.
  if (ttl < 0 && grantedTtl === 0) throw new Failure('LEASE_NOT_FOUND', { lease: hexId(id) });
  // A leader that has not begun to count reports etcd's value for "no end".
  if (ttl > UNCOUNTED_TTL) throw new Failure('NO_LEADER', { endpoint: '' });
  return { id, grantedTtl, ttl: Math.max(ttl, 0), ...splitBy(client.namespace, answer.keys) };
}

function splitBy(namespace: Uint8Array, all: readonly Uint8Array[]): Pick<LeaseLife, 'keys' | 'keysOutside'> {
  if (namespace.length === 0) return { keys: all };
  const inside = all.filter((key) => key.length > namespace.length && startsWith(key, namespace));
  return {
    keys: inside.map((key) => key.subarray(namespace.length)),
    keysOutside: all.length - inside.length,
  };
}

/** The IDs of all leases, as the asked member knows them; since etcd 3.3. */
export async function listLeases(client: EtcdClient, options?: CallOptions): Promise<readonly bigint[]> {
  const answer = await client.call(Lease.method.leaseLeases, {}, options);
  return answer.leases.map(({ ID }) => ID);
}

/** Renews a lease once and returns its new TTL in seconds. LEASE_NOT_FOUND when it has expired. */
export async function keepAliveOnce(
  client: EtcdClient,
  id: bigint,
  options: CallOptions = {},
): Promise<number> {
  const answer = await client.exchange(
    Lease.method.leaseKeepAlive,
    { ID: id },
    { ...options, subject: { lease: hexId(id) } },
  );
  const ttl = Number(answer.TTL);
  if (ttl <= 0) throw new Failure('LEASE_NOT_FOUND', { lease: hexId(id) });
  return ttl;
}

/**
 * Sends a renewal, and another one every `everyMs`, until one of them is answered or fails. A follower hands a renewal to its leader.
 * When that leader hangs, the follower goes on waiting for it after the election, for longer than a short lease lasts.
 */
export async function renewUntilAnswered(
  renew: (signal: AbortSignal) => Promise<number>,
  everyMs: number,
  signal?: AbortSignal,
): Promise<number> {
  const over = linkedAbort(signal);
  const sent: Promise<number>[] = [];
  try {
    for (;;) {
      sent.push(renew(over.signal));
      const answer = await Promise.race([...sent, pause(everyMs, over.signal)]);
      if (typeof answer === 'number') return answer;
      if (over.signal.aborted) return await Promise.race(sent);
    }
  } finally {
    over.abort();
    void over.dispose();
  }
}
