import { isUnusable } from '@shared/contract/base/refusals';
import { type Failure, isFailure } from '../base/failure';
import { tellsOfDeadline, wasNeverSent } from './failures';
import { isTokenOutdated } from './server-failures';

/**
 * Whether a failed call may be retried.
 * - `final`: the cluster refused it, and so would any member.
 * - `elsewhere`: it had no effect, and another member may take it.
 * - `unclear`: it may have had an effect, or may still have one.
 * - `answered`: it took effect, but the answer is unusable, and another member's would be as large.
 */
export type RetryVerdict = 'final' | 'elsewhere' | 'unclear' | 'answered';

const unsent = new WeakSet<Failure>();

/** Throws the failure of a sign-in, and notes that the call which waited for it was never sent. */
export function failUnsent(error: unknown): never {
  if (isFailure(error)) unsent.add(error);
  throw error;
}

/** Whether `failUnsent` threw it. */
export function isUnsent(failure: Failure): boolean {
  return unsent.has(failure);
}

export function retryVerdictOf(failure: Failure): RetryVerdict {
  const verdict = verdictIfSent(failure);
  if (!unsent.has(failure)) return verdict;
  return verdict === 'unclear' || verdict === 'elsewhere' ? 'elsewhere' : 'final';
}

function verdictIfSent(explained: Failure): RetryVerdict {
  // Uses the original failure: a later diagnosis of the connection does not show whether the call was sent.
  const failure = isFailure(explained.cause) ? explained.cause : explained;
  if (isUnusable(failure.code)) return 'elsewhere';
  if (failure.code === 'LEARNER') return 'elsewhere';
  if (failure.code === 'ENDPOINT_UNREACHABLE') return wasNeverSent(failure) ? 'elsewhere' : 'unclear';
  if (failure.code === 'DEADLINE_EXCEEDED') return 'unclear';
  if (failure.code === 'ANSWER_UNREADABLE' || failure.code === 'ANSWER_TOO_LARGE') return 'answered';
  if (!isEtcdError(failure)) return 'final';
  const { code, message } = failure.data;
  if (tellsOfDeadline(code, message)) return 'unclear';
  // An overloaded member refuses before it proposes anything.
  if (message.startsWith('too many requests')) return 'elsewhere';
  // Users or roles changed since the token was issued, so the member did nothing. The next attempt gets a new token.
  if (isTokenOutdated(message)) return 'elsewhere';
  // The member handed the proposal to Raft and then stopped waiting for it.
  return /^request timed out|^leader changed|^server stopped|^not leader/.test(message) ? 'unclear' : 'final';
}

/** Whether the endpoint answered at all, so that its connection works. */
export function endpointAnswered(failure: Failure): boolean {
  if (isUnusable(failure.code)) return failure.code === 'NO_LEADER';
  return failure.code !== 'ENDPOINT_UNREACHABLE' && failure.code !== 'DEADLINE_EXCEEDED';
}

function isEtcdError(failure: Failure): failure is Failure<'ETCD_ERROR'> {
  return failure.code === 'ETCD_ERROR';
}
