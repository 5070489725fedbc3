import { setMaxListeners } from 'node:events';
import type { JobResult } from '@shared/contract/jobs';
import { Failure } from '../base/failure';
import type { JobReport } from '../jobs/running-job';

/** Each revocation is a Raft proposal of its own; those under way together share a write to disk. */
const AT_A_TIME = 8;
/** A dying leader can swallow two rounds: one sent to it, and one that a follower forwards to it. Many more mean an outage. */
const MAX_UNANSWERED = 4 * AT_A_TIME;

/**
 * Calls `revoke` for each lease. After a failure or a cancel it sends no more, waits for those that were sent, and
 * throws: so its progress says how many are gone. A revocation without an answer is never repeated, because somebody may have
 * granted the same ID again. The other leases are still revoked, and then it throws OUTCOME_UNKNOWN.
 */
export async function revokeAll(
  ids: readonly bigint[],
  revoke: (id: bigint) => Promise<void>,
  { signal, progress, step }: JobReport<'revokeLeases'>,
): Promise<JobResult<'revokeLeases'>> {
  let count = 0;
  const errors: unknown[] = [];
  const waiting = ids.values();
  const tell = () => progress({ done: count, total: ids.length, unit: 'leases' });

  async function work(): Promise<void> {
    for (const id of waiting) {
      if (errors.length >= MAX_UNANSWERED || !errors.every(isUnknown)) return;
      try {
        signal.throwIfAborted();
        await revoke(id);
        count++;
      } catch (error) {
        if (isGone(error)) count++;
        else errors.push(error);
      }
      tell();
    }
  }

  // Each call under way listens to it.
  setMaxListeners(0, signal);
  step('revoking', {});
  tell();
  await Promise.all(Array.from({ length: AT_A_TIME }, work));
  if (errors.length > 0) throw errors.find(isUnknown) ?? errors[0];
  return { count };
}

function isUnknown(error: unknown): boolean {
  return error instanceof Failure && error.code === 'OUTCOME_UNKNOWN';
}

function isGone(error: unknown): boolean {
  return error instanceof Failure && error.code === 'LEASE_NOT_FOUND';
}
