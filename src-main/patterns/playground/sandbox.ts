import { randomBytes } from 'node:crypto';
import type { Site } from '@shared/contract/patterns';
import { type Pattern, PLAYGROUND_PREFIX } from '@shared/contract/playground';
import { isFailure } from '../../base/failure';
import { isRefusal } from '../../etcd/calls/grants';
import { deleteOperation, deleteRange, putOperation, txn } from '../../etcd/calls/kv';
import { grantLease, keepAliveOnce, revokeLease } from '../../etcd/calls/lease';
import type { EtcdClient } from '../../etcd/client/client';
import { rangeOf } from '../sites/range';
import sample from './sample-config.json';

/** When the app crashes, the keys of a configuration are gone after this time. Seconds. */
const TTL = 60;
const folders: Readonly<Record<Pattern, string>> = {
  discovery: 'web',
  config: 'config',
  election: 'election',
  lock: 'lock',
};

/** The key prefix and lease that belong to one playground. */
export interface Sandbox {
  readonly site: Site;
  readonly clusterId: bigint;
  /** For the keys that belong to no client. */
  readonly lease: bigint;
  /** Deletes all its keys, and returns whether that worked within `limitMs`. */
  clear(limitMs: number): Promise<boolean>;
}

/** Takes a new prefix, and proves with a first write that the user may use it. */
export async function claimSandbox(
  client: EtcdClient,
  pattern: Pattern,
  signal: AbortSignal,
): Promise<Sandbox> {
  const root = `${PLAYGROUND_PREFIX}${randomBytes(3).toString('hex')}/`;
  const site = { pattern, prefix: `${root}${folders[pattern]}/` };
  // The programs that join a playground write their results beside its prefix.
  const all = rangeOf({ pattern, prefix: root });
  const { id: lease } = await grantLease(client, { ttl: TTL }, { signal });
  const settings = Object.entries(sample).map(([name, value]) =>
    putOperation({
      key: Buffer.from(site.prefix + name),
      value: Buffer.from(typeof value === 'string' ? value : JSON.stringify(value, null, 2)),
      lease,
    }),
  );
  const { clusterId } = client.lineage;
  try {
    await txn(client, { success: pattern === 'config' ? settings : [deleteOperation(all)] }, { signal });
  } catch (error) {
    // After other failures a revocation would probably fail too, so the lease is left to expire.
    if (isRefusal(error)) await revokeLease(client, lease, { signal, clusterId }).catch(() => undefined);
    throw error;
  }
  // The lease ends when somebody revokes it, or the machine sleeps. A configuration then begins again.
  const renew = () =>
    keepAliveOnce(client, lease, { clusterId }).catch(async (error: unknown) => {
      if (!isFailure(error) || error.code !== 'LEASE_NOT_FOUND' || pattern !== 'config') return;
      await grantLease(client, { ttl: TTL, id: lease }, { clusterId });
      await txn(client, { success: settings }, { clusterId });
    });
  // A renewal that fails is followed by five more before the lease ends.
  const renewing = setInterval(() => void renew().catch(() => undefined), (TTL / 6) * 1000);
  const clear = async (limitMs: number) => {
    clearInterval(renewing);
    const options = { signal: AbortSignal.timeout(limitMs), clusterId };
    const [deleted] = await Promise.allSettled([
      deleteRange(client, all, options),
      revokeLease(client, lease, options),
    ]);
    return deleted.status === 'fulfilled';
  };
  return { site, clusterId, lease, clear };
}
