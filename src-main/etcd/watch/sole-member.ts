import type { Failure } from '../../base/failure';
import { pause } from '../../base/live';
import { asFailure } from '../failures';
import { gotNoAnswer } from './watch-start';

/**
 * When a member's revision does not change for this long, a linearizable read checks that it is current. Milliseconds.
 */
const STILL_MS = 5000;

export interface SoleMember {
  /** Whether no other endpoint could tell that the cluster has moved on. */
  readonly isSole: () => boolean;
  /** The revision up to which everything has arrived. */
  readonly covered: () => bigint;
  /** Makes a linearizable read, which waits for as long as data moves on its connection. */
  readonly confirm: (signal: AbortSignal) => Promise<unknown>;
}

/**
 * A follower that gets no entries still names its leader and answers its watches, so it looks like an idle cluster. Only a
 * linearizable read tells them apart. Makes one every 5 s while nothing changes, and returns the failure of the first that gets no
 * answer; null when `signal` aborts.
 */
export async function untilStalled(member: SoleMember, signal: AbortSignal): Promise<Failure | null> {
  for (;;) {
    const before = member.covered();
    const isInDoubt = () => !signal.aborted && member.covered() === before && member.isSole();
    await pause(STILL_MS, signal);
    if (signal.aborted) return null;
    if (!isInDoubt()) continue;
    const failure = await member.confirm(signal).then(() => null, asFailure);
    if (failure && gotNoAnswer(failure) && isInDoubt()) return failure;
  }
}
