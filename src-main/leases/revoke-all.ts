import { setMaxListeners } from 'node:events';
import type { JobResult } from '@shared/contract/jobs';
import { Failure } from '../base/failure';
import type { JobReport } from '../jobs/running-job';

/** Each revocation is a Raft proposal of its own; those under way together share a write to disk. */
const AT_A_TIME = 16;

/**
 * Calls `revoke` for each lease. After a failure or a cancel it sends no more, waits for those that were sent, and
 * throws: so its progress says how many are gone.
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
        // A change of leader leaves the outcome open, and revoking twice does no harm.
        await revoke(id).catch((error: unknown) => {
          if (error instanceof Failure && error.code === 'OUTCOME_UNKNOWN') return revoke(id);
          throw error;
        });
        count++;
      } catch (error) {
        if (error instanceof Failure && error.code === 'LEASE_NOT_FOUND') count++;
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
  if (errors.length > 0) throw errors[0];
  return { count };
}
