import { type FirstLeases, firstLeases, rawLeases } from '../etcd/calls/raw-leases';
import { Maintenance } from '../etcd/gen/maintenance_pb';
import type { EtcdClient } from '../etcd/client/client';

/** The existing leases, as one member knows them. */
export interface LeaseListing {
  readonly ids: readonly bigint[];
  /** All leases: `ids` has MAX_LEASES at most. */
  readonly total: number;
  /** That member's Raft term: a new leader restarts the count of all leases. */
  readonly term: bigint;
  /** Whether `ids` are known to be in the order in which they end. */
  readonly isByEnd: boolean;
}

/** Leases count as many above the first figure, until they are down to the second. Fewer are all asked for in a second. */
const MANY = { above: 2000, downTo: 1000 } as const;

/**
 * Returns a function that lists leases: a few at any member, and many at the leader if an endpoint leads there. etcd sorts
 * its list by expiry (`lessor.Leases`, tested from 3.4 to 3.7), but only the leader knows the expiries.
 */
export function leaseLister(client: () => EtcdClient): (signal: AbortSignal) => Promise<LeaseListing> {
  let areMany = false;
  const counted = ({ ids, total, term }: FirstLeases, isByEnd: boolean): LeaseListing => {
    areMany = total > (areMany ? MANY.downTo : MANY.above);
    return { ids, total, term, isByEnd };
  };
  const sorted = async (signal: AbortSignal) => {
    // A failure that matters also fails the call to any member, which reports it.
    const listed = areMany ? await listAtLeader(client(), signal).catch(() => null) : null;
    return listed && counted(listed, true);
  };
  return async (signal) => {
    const byEnd = await sorted(signal);
    if (byEnd) return byEnd;
    const unsorted = counted(
      await firstLeases(await client().call(rawLeases, {}, { signal }), signal),
      false,
    );
    // That call may have found them to be many, or waited for an election.
    return (await sorted(signal)) ?? unsorted;
  };
}

/** Rejects when no endpoint leads; null when another member answers after all, as behind a proxy. */
async function listAtLeader(client: EtcdClient, signal: AbortSignal): Promise<FirstLeases | null> {
  const { endpoint, leader, raftTerm } = await Promise.any(
    client.endpoints.map(async (endpoint) => {
      const status = await client.callAt(endpoint, Maintenance.method.status, {}, { signal });
      if (status.leader !== status.header?.memberId) throw new Error('not-leader');
      return { ...status, endpoint };
    }),
  );
  const listed = await firstLeases(
    await client.callAt(endpoint, rawLeases, {}, { signal, needsLeader: true }),
    signal,
  );
  return listed.member === leader && listed.term === raftTerm ? listed : null;
}
