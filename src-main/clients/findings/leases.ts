import type { SeenConnection, SeenLease } from '../../local/relay/traffic/report';
import type { Outages } from './outages';
import { isoAt, type Suspicion } from './suspicion';

/** `lost`: a failure cost it. `pending`: it has not been renewed since a failure, but may still be. `kept`: the rest. */
export type LeaseCounts = Record<'kept' | 'lost' | 'pending', number>;

/** What a report tells of leases, by any process. */
export interface LeaseNews {
  /** The latest renewal of each. */
  readonly renewedAt: ReadonlyMap<string, number>;
  readonly revoked: ReadonlySet<string>;
}

interface Held {
  readonly connection: string;
  /** Seconds; 0 until etcd has answered. */
  readonly ttl: number;
  readonly renewedAt: number;
  /** The usual time between its renewals; null until it has had two on one connection. */
  readonly everyMs: number | null;
  /** Whether etcd has answered a later renewal with "no such lease". */
  readonly isGone: boolean;
  readonly end: SeenConnection['end'];
}

const nextRenewalBy = ({ ttl, renewedAt, everyMs }: Held) =>
  renewedAt + (everyMs === null ? ttl * 500 : everyMs * 1.5);

/** Whether a process goes on renewing its leases. */
export class Leases {
  readonly #held = new Map<string, Held>();
  readonly #outages: Outages;
  /** When it last began to renew another lease, which may take the place of one that it lost. */
  #latestNewAt = 0;
  readonly #past = { kept: 0, lost: 0 };

  constructor(outages: Outages) {
    this.#outages = outages;
  }

  see(seen: SeenLease): void {
    const { lease, connection, ttl, renewals, firstRenewedAt, lastRenewedAt } = seen;
    const before = this.#held.get(lease);
    if (before && lastRenewedAt < before.renewedAt) return;
    if (!before) this.#latestNewAt = Math.max(this.#latestNewAt, firstRenewedAt);
    if (ttl === 0) {
      if (before) this.#held.set(lease, { ...before, isGone: true });
      return;
    }
    this.#held.set(lease, {
      connection,
      ttl: ttl ?? before?.ttl ?? 0,
      renewedAt: lastRenewedAt,
      everyMs: renewals > 1 ? (lastRenewedAt - firstRenewedAt) / (renewals - 1) : (before?.everyMs ?? null),
      isGone: false,
      end: null,
    });
  }

  /** `ends` has the ends of its connections, by their IDs. */
  update(ends: ReadonlyMap<string, SeenConnection['end']>, { renewedAt, revoked }: LeaseNews): void {
    for (const [lease, held] of this.#held) {
      const end = ends.get(held.connection);
      if (end) this.#held.set(lease, { ...held, end });
      if (held.isGone) continue;
      if (revoked.has(lease)) this.#past.kept++;
      // A later renewal is another process's, which has taken the lease over.
      if (revoked.has(lease) || (renewedAt.get(lease) ?? 0) > held.renewedAt) this.#held.delete(lease);
    }
  }

  /** After a time without reports, a lease that was in use `then` may have been revoked unseen. */
  forgetUntold({ renewedAt }: LeaseNews, then: number): void {
    for (const [lease, held] of this.#held)
      if (!renewedAt.has(lease) && !this.#isLate(held, then)) this.#held.delete(lease);
  }

  /** Also forgets the leases that have run out and need no finding. */
  suspicions(now: number): Suspicion[] {
    const found: Suspicion[] = [];
    for (const [lease, held] of this.#held) {
      const { ttl, renewedAt, everyMs, isGone } = held;
      const isAfterFailure = this.#hasFailed(held);
      const isLate = this.#isLate(held, now);
      // One renewal shows no intent to keep a lease.
      const isMeant = ttl > 0 && this.#latestNewAt <= renewedAt && (isAfterFailure || everyMs !== null);
      if (isMeant) {
        const waiting = isAfterFailure ? 'undecided' : 'dormant';
        found.push({
          id: `${lease} ${renewedAt}`,
          state: isGone ? 'dormant' : isLate ? 'due' : waiting,
          evidence: {
            kind: 'lease-not-renewed',
            lease,
            ttl,
            lastRenewedAt: isoAt(renewedAt),
            isAfterFailure,
          },
        });
      } else if (isLate) {
        this.#held.delete(lease);
        this.#past[isGone || isAfterFailure ? 'lost' : 'kept']++;
      }
    }
    return found;
  }

  counts(now: number): LeaseCounts {
    const counts = { ...this.#past, pending: 0 };
    for (const held of this.#held.values()) {
      if (held.isGone) counts.lost++;
      else if (!this.#hasFailed(held)) counts.kept++;
      else counts[this.#isLate(held, now) || this.#isReplaced(held, now) ? 'lost' : 'pending']++;
    }
    return counts;
  }

  #isLate({ renewedAt, ttl }: Held, now: number): boolean {
    return now >= this.#outages.deadlineAfter(renewedAt, ttl * 1000);
  }

  /** Whether the process has begun to renew another lease, and left out a renewal of this one. */
  #isReplaced(held: Held, now: number): boolean {
    return this.#latestNewAt > held.renewedAt && now > nextRenewalBy(held);
  }

  /** Whether a failure came between its last renewal and the time of the next. A later one did not stop the renewals. */
  #hasFailed(held: Held): boolean {
    const { renewedAt, end } = held;
    const nextAt = nextRenewalBy(held);
    if (end && end.by !== 'client' && end.at <= nextAt) return true;
    return this.#outages.hasAny(renewedAt, Math.min(nextAt, end?.at ?? Infinity));
  }
}
