import type { UncountedKeys } from '@shared/contract/leases';
import { cooldownMs } from '../base/scheduling/backoff';
import type { Expiry } from './expiry';

/** How often a lease in view is asked for, and so how soon a renewal by somebody else shows. Milliseconds. */
const VISIBLE_POLL_MS = 1000;
/** The minimum time between two requests for a lease, for any reason. Milliseconds. */
const SOONEST_MS = 100;
/** The pause after a failed attempt. Milliseconds. */
export const AGAIN_MS = 1000;
/** An overdue lease is asked for again after as long as it is overdue, within these limits. Milliseconds. */
const OVERDUE_MS = { min: 250, max: 2000 } as const;
/** A lease that never has time left is asked for less and less often, up to this: the listing tells when it is gone. */
const MAX_INTERVAL_MS = 30_000;
/** How often the keys of a lease in view are counted; less often for many or long keys, because each count sends them all. */
const KEYS_MS = 5000;
const KEYS_MS_EACH = 2;
const KEY_BYTES_EACH_MS = 1000;
/** A link of 10 kB a second that eight calls share. */
const SLOWEST_MS_EACH_BYTE = 0.8;
/** How often to retry when the keys could not be counted, since roles and keys change. Milliseconds. */
const UNCOUNTED_MS = 60_000;

/** What determines when a lease is asked for next. Instants in milliseconds. */
export interface PollState {
  /** When it was last asked for, whatever the outcome; null for never. */
  readonly askedAt: number | null;
  /** null while nothing is known. */
  readonly expiry: Expiry | null;
  /** How many answers in a row left it no time. */
  readonly overdueAnswers: number;
  /** When to count its keys next, if it is in view then. */
  readonly countAt: number;
}

/**
 * When to ask for a lease next: at once if it never was, every second while it is in view, otherwise not
 * before it should end.
 */
export function nextPoll({ askedAt, expiry, overdueAnswers, countAt }: PollState, visible: boolean): number {
  if (askedAt === null) return -Infinity;
  if (!expiry) return askedAt + AGAIN_MS;
  const overdue = askedAt - expiry.latest;
  const rest = Math.min(OVERDUE_MS.min * 2 ** (overdueAnswers - 1), MAX_INTERVAL_MS);
  const wait = Math.max(rest, Math.min(Math.max(overdue, OVERDUE_MS.min), OVERDUE_MS.max));
  const atEnd = Math.max(expiry.latest, askedAt + wait);
  if (!visible) return atEnd;
  return Math.min(atEnd, askedAt + VISIBLE_POLL_MS, Math.max(countAt, askedAt + SOONEST_MS));
}

/** Leases out of view are asked for again this many times a second at most, all together. */
export const UNSEEN_RATE = 500;

/** As `nextPoll` for a lease out of view, but later when it is one of so many that etcd would feel it. */
export function nextPollAmong(lease: PollState, count: number): number {
  return Math.max(nextPoll(lease, false), (lease.askedAt ?? -Infinity) + (count / UNSEEN_RATE) * 1000);
}

/** How long to wait before the keys of a lease in view are counted again, after a count that took `tookMs`. */
export function countWait(keys: readonly Uint8Array[] | UncountedKeys, tookMs: number): number {
  if (typeof keys === 'string') return UNCOUNTED_MS;
  const bytes = keys.reduce((sum, { length }) => sum + length, 0);
  // A small answer that took long has waited for an election, which says nothing about its cost.
  const costMs = Math.min(tookMs, bytes * SLOWEST_MS_EACH_BYTE);
  return Math.max(KEYS_MS, keys.length * KEYS_MS_EACH, bytes / KEY_BYTES_EACH_MS, cooldownMs(costMs));
}

/** How often leases are listed; more often while one is overdue. Milliseconds. */
const LIST_MS = 1000;
const LIST_OVERDUE_MS = 250;
/** The pause after a failed listing. */
const LIST_AGAIN_MS = 1000;

/** How long to wait before the next listing; `tookMs` is the duration of the last one, null when it failed. */
export function listWait(tookMs: number | null, overdue: boolean): number {
  if (tookMs === null) return LIST_AGAIN_MS;
  return Math.max(overdue ? LIST_OVERDUE_MS : LIST_MS, cooldownMs(tookMs));
}

/** Node's timers are limited to 31 bits of milliseconds. */
const MAX_WAIT_MS = 60 * 60 * 1000;

/** How long to wait before a lease of `ttl` seconds is renewed again: a third of it, as in etcd's own client. */
export function renewalWait(ttl: number): number {
  return Math.min((ttl * 1000) / 3, MAX_WAIT_MS);
}
