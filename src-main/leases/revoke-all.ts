import { setMaxListeners } from 'node:events';
import type { JobResult } from '@shared/contract/jobs';
import { Failure } from '../base/failure';
import type { JobReport } from '../jobs/running-job';

/** Each revocation is a Raft proposal of its own; those under way together share a write to disk. */
const AT_A_TIME = 8;
/** A dying leader can swallow two attempts: one sent to it, and one that a follower forwards to it. */
const ATTEMPTS = 4;

/**
 * Calls `revoke` for each lease. After a failure or a cancel it sends no more, waits for those that were sent, and
 * throws: so its progress says how many are gone. It throws OUTCOME_UNKNOWN when more may be gone.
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
      if (errors.length > 0) return;
      try {
        signal.throwIfAborted();
        await untilKnown(() => revoke(id));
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

/** Repeats a revocation whose outcome is unknown, because revoking twice does no harm. */
async function untilKnown(revoke: () => Promise<void>, attempt = 1): Promise<void> {
  try {
    await revoke();
  } catch (error) {
    if (!isUnknown(error) || attempt === ATTEMPTS) throw error;
    await untilKnown(revoke, attempt + 1).catch((later: unknown) => {
      // A failed retry says nothing about the earlier attempt.
      throw isGone(later) ? later : error;
    });
  }
}

function isUnknown(error: unknown): boolean {
  return error instanceof Failure && error.code === 'OUTCOME_UNKNOWN';
}

function isGone(error: unknown): boolean {
  return error instanceof Failure && error.code === 'LEASE_NOT_FOUND';
}
