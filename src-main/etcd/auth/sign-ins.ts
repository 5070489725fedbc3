import { RateLimiter } from '../../base/rate-limiter';
import type { Failure } from '../../base/failure';
import { Backoff } from '../../base/scheduling/backoff';
import { asFailure } from '../failures';
import type { AuthenticateResponse } from '../gen/auth_pb';
import { endpointAnswered } from '../retry-verdict';

/** Whether the member refused a sign-in. A missing leader does not count, because calls must go on as soon as there is one. */
function isRefusal(failure: Failure): boolean {
  return endpointAnswered(failure) && failure.code !== 'NO_LEADER' && !isAuthOff(failure);
}

/** After a burst of sign-ins, a member gets two a second, however it answers them. */
const SIGN_INS = { burst: 10, everyMs: 500 };
/** A sign-in's own deadline, by the number of timeouts since the last success. Milliseconds. */
const OWN_DEADLINES_MS = [null, null, 20_000, 60_000];
/** After a sign-in that took longer than `afterMs`, the next has a deadline of its own: `times` as long, up to `maxMs`. */
const SLOW = { afterMs: 500, times: 4, maxMs: 20_000 };
/** How long the token of such a sign-in waits for the next caller. Milliseconds. */
const UNCLAIMED_MS = 2000;

/** How one caller signs in. */
interface SignIn {
  /** With `ownMs`, the sign-in has at least that deadline, and goes on when its caller gives up. */
  readonly send: (ownMs: number | null) => Promise<AuthenticateResponse>;
  /** Whether it fails at once without a leader. Only sign-ins that agree in this are shared. */
  readonly needsLeader: boolean;
  /** Waits for a sign-in that this caller does not own. Fails when this caller's time is up, or it cancels. */
  readonly wait: <T>(other: Promise<T>) => Promise<T>;
}

/**
 * Limits the sign-ins at one member. The member hashes a password for each, even after the caller has given up, so a
 * few dozen a second overload it. Callers therefore share the running sign-in, which gets more time after timeouts.
 * After repeated refusals or a burst, the last answer is reused for up to a second.
 */
export class SignIns {
  readonly #backoff = new Backoff();
  readonly #limiter = new RateLimiter(SIGN_INS.burst, SIGN_INS.everyMs);
  #timeouts = 0;
  #slowMs: number | null = null;
  /** By `needsLeader`. */
  readonly #underWay = new Map<boolean, Promise<AuthenticateResponse>>();
  #last: { readonly answer: Promise<AuthenticateResponse>; readonly until: number } | null = null;

  /** Ends as `send` does, or as another caller's sign-in did. */
  async try({ send, needsLeader, wait }: SignIn): Promise<AuthenticateResponse> {
    for (let other; (other = this.#underWay.get(needsLeader));) {
      const failure = await wait(other.then(() => null, asFailure));
      // These depend on the caller.
      if (failure?.code !== 'CANCELLED' && failure?.code !== 'DEADLINE_EXCEEDED') return other;
    }
    if (this.#last && performance.now() < this.#last.until) return this.#last.answer;
    const ownMs = OWN_DEADLINES_MS[this.#timeouts] ?? this.#slowMs;
    const answer = this.#learnFrom(send(ownMs), ownMs !== null).finally(() =>
      this.#underWay.delete(needsLeader),
    );
    this.#underWay.set(needsLeader, answer);
    return ownMs === null ? answer : wait(answer);
  }

  async #learnFrom(
    answer: Promise<AuthenticateResponse>,
    mayBeUnclaimed: boolean,
  ): Promise<AuthenticateResponse> {
    const sentAt = performance.now();
    const failure = await answer.then(() => null, asFailure);
    if (!failure) this.#slowMs = deadlineAfter(performance.now() - sentAt);
    if (failure?.code === 'CANCELLED') return answer;
    const isLate = failure?.code === 'DEADLINE_EXCEEDED';
    this.#timeouts = failure ? Math.min(this.#timeouts + Number(isLate), OWN_DEADLINES_MS.length - 1) : 0;
    const standsMs = Math.max(
      Math.min(this.#limiter.spend(), SIGN_INS.everyMs),
      failure && isRefusal(failure) ? this.#backoff.next() : 0,
      !failure && mayBeUnclaimed ? UNCLAIMED_MS : 0,
    );
    this.#last = { answer, until: performance.now() + standsMs };
    return answer;
  }
}

function deadlineAfter(tookMs: number): number | null {
  return tookMs > SLOW.afterMs ? Math.min(SLOW.times * tookMs, SLOW.maxMs) : null;
}

/** Authentication is off: anybody may do everything. */
export function isAuthOff({ value }: Failure): boolean {
  return value.code === 'ETCD_ERROR' && value.data.message === 'authentication is not enabled';
}
