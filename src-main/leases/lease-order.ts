import type { LeasesQuery } from '@shared/contract/leases';
import { eachInSlices, sortedInSlices } from '../base/scheduling/slices';
import { expectedAt } from './expiry';
import type { LeaseTracker } from './lease-tracker';
import type { TrackedLease } from './tracked-lease';

export type LeaseOrder = Pick<LeasesQuery, 'sort' | 'descending' | 'search'>;

/** This many leases are sorted within a slice of the event loop. */
const SORTED_AT_ONCE = 4000;

/**
 * The leases that `finds` accepts, sorted; of two equal ones the lower ID comes first. Many are sorted in slices, and
 * that promise rejects as `signal` does.
 */
export function ordered(
  { leases, byEnd }: Pick<LeaseTracker, 'leases' | 'byEnd'>,
  order: LeaseOrder,
  finds: (lease: TrackedLease) => boolean,
  signal: AbortSignal,
): readonly TrackedLease[] | Promise<readonly TrackedLease[]> {
  const sorted = order.sort === 'remaining' ? byEnd : null;
  if (!sorted && leases.size <= SORTED_AT_ONCE)
    return [...leases.values()].filter(finds).sort(comparer(order));
  const found: TrackedLease[] = [];
  return eachInSlices(signal, sorted ?? leases.values(), (lease) => {
    if (!lease.isGone && finds(lease)) found.push(lease);
  }).then(() => {
    if (!sorted) return sortedInSlices(signal, found, comparer(order));
    return order.descending ? found.reverse() : found;
  });
}

function comparer(order: LeaseOrder): (some: TrackedLease, other: TrackedLease) => number {
  const valueOf = values[order.sort];
  const sign = order.descending ? -1 : 1;
  return (some, other) => {
    const [a, b] = [valueOf(some), valueOf(other)];
    if (a === b) return byId(some, other) * (order.sort === 'id' ? sign : 1);
    if (a === null) return 1;
    return b === null ? -1 : (a - b) * sign;
  };
}

/** The value to compare; null when unknown. */
const values: Readonly<Record<LeaseOrder['sort'], (lease: TrackedLease) => number | null>> = {
  remaining: ({ expiry }) => expiry && expectedAt(expiry),
  granted: ({ grantedTtl }) => grantedTtl,
  id: () => 0,
};

function byId(some: TrackedLease, other: TrackedLease): number {
  return some.digits < other.digits ? -1 : 1;
}
