import { eachInSlices } from '../base/scheduling/slices';
import type { TrackedLease } from './tracked-lease';

/** For this long after a grant or an end, a listing may still lack the lease or contain it. Milliseconds. */
export const LAG_MS = 500;
const MAX_MS = 30_000;

/**
 * The leases that ended lately, which a member that lags may still list. A lease that keeps being listed but is never
 * found is ignored twice as long each time. Times are milliseconds, monotonic.
 */
export class EndedLeases {
  readonly #ended = new Map<bigint, { readonly until: number; readonly forMs: number }>();
  /** How long a lease was ignored before it came back. */
  readonly #ignoredMs = new WeakMap<TrackedLease, number>();

  add(id: bigint, lease: TrackedLease | undefined, now: number): void {
    const before = lease?.grantedTtl === null ? this.#ignoredMs.get(lease) : undefined;
    const forMs = before === undefined ? LAG_MS : Math.min(2 * before, MAX_MS);
    this.#ended.set(id, { until: now + forMs, forMs });
  }

  /** Whether a lease is ignored in a listing of that time. */
  has(id: bigint, listedAt: number): boolean {
    return (this.#ended.get(id)?.until ?? -Infinity) > listedAt;
  }

  /** Call this for each lease that is tracked from now on. */
  delete(lease: TrackedLease): void {
    const ended = this.#ended.get(lease.id);
    if (!ended) return;
    this.#ignoredMs.set(lease, ended.forMs);
    this.#ended.delete(lease.id);
  }

  /** Forgets the leases that are no longer ignored. Rejects as `signal` does. */
  async prune(listedAt: number, signal: AbortSignal): Promise<void> {
    await eachInSlices(signal, this.#ended, ([id, { until }]) => {
      if (until <= listedAt) this.#ended.delete(id);
    });
  }
}
