import { isDeepStrictEqual } from 'node:util';
import type { Meaning } from '@shared/contract/patterns';

type Term = NonNullable<Meaning['term']>;

/** A Lease is read in whole seconds and takes a moment to arrive, so a smaller difference is not the holder's clock. Milliseconds. */
const SKEW_MS = 2000;

/**
 * Moves the terms of Kubernetes Leases from their holders' clocks to ours. Like Kubernetes' own client, it counts a term from
 * when its renewal was seen.
 */
export class Terms {
  /** Each term by its holder's clock. */
  readonly #stated = new WeakMap<Term, Term>();

  /** `before` is what this returned for the key's previous value. `seenAt` is null when nobody saw the key being written. */
  byOurClock(stated: Term, before: Term | null, seenAt: number | null): Term {
    if (before && isDeepStrictEqual(this.#stated.get(before), stated)) return before;
    const { acquiredAt, endsAt, ttl } = stated;
    const behindMs = (seenAt ?? Date.now()) + ttl * 1000 - endsAt;
    // A renewal that nobody saw may be old, but it cannot lie in the future.
    const shift = seenAt === null ? Math.min(0, behindMs) : behindMs;
    const skew = Math.abs(shift) > SKEW_MS ? shift : 0;
    const term = { acquiredAt: acquiredAt === null ? null : acquiredAt + skew, endsAt: endsAt + shift, ttl };
    this.#stated.set(term, stated);
    return term;
  }
}
