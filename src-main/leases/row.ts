import type { KeepAliveState, LeaseRow } from '@shared/contract/leases';
import { hexId } from '../etcd/ids';
import { expectedAt } from './expiry';
import type { TrackedLease } from './tracked-lease';

/** The row of a lease. `now` is the reading of the monotonic clock that tracks its expiry. */
export function rowOf(
  { id, expiry, grantedTtl, keys, firstKey }: TrackedLease,
  keepAlive: KeepAliveState | null,
  now: number,
): LeaseRow {
  const life = expiry && grantedTtl !== null ? { grantedTtl, remainingMs: expectedAt(expiry) - now } : null;
  return { id: hexId(id), life, at: Date.now(), keys, firstKey, keepAlive };
}
