import type { MemberStatus } from '@shared/contract/members';
import { isFailure } from '../base/failure';
import { pause } from '../base/live';
import type { EtcdClient } from '../etcd/client/client';
import { Maintenance } from '../etcd/gen/maintenance_pb';
import { AGAIN_MS } from '../members/changes/retrying';
import { memberStatus } from '../members/status';

/** The highest Raft index that one of these members knows to be committed. */
export function committedIndex(members: readonly MemberStatus[]): bigint {
  return members.map(({ raftIndex }) => BigInt(raftIndex ?? 0)).reduce((a, b) => (a > b ? a : b), 0n);
}

/** Waits until the member at `endpoint` has applied the log up to `index`, and returns its status then; null after `limitMs`. */
export async function appliedUpTo(
  client: EtcdClient,
  { endpoint, index, limitMs }: { endpoint: string; index: bigint; limitMs: number },
  signal: AbortSignal,
): Promise<MemberStatus | null> {
  const until = performance.now() + limitMs;
  do {
    signal.throwIfAborted();
    try {
      const status = memberStatus(await client.callAt(endpoint, Maintenance.method.status, {}, { signal }));
      if (BigInt(status.raftAppliedIndex ?? 0) >= index) return status;
    } catch (error) {
      if (!isFailure(error)) throw error;
    }
    await pause(AGAIN_MS, signal);
  } while (performance.now() < until);
  return null;
}
