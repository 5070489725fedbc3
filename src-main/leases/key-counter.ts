import { RateLimiter } from '../base/rate-limiter';
import type { LeaseLife } from '../etcd/calls/lease';
import { isOverLimit } from '../etcd/calls/value-pages';
import { AGAIN_MS } from './schedule';
import type { LeaseSource } from './source';
import type { TrackedLease } from './tracked-lease';

/** The keys of most leases fit into a small answer. A row gives up beyond a large one. Bytes. */
const [SMALL, LARGE] = [4096, 8 * 2 ** 20];
/** How many keys are counted at full speed, and how many a second after that. */
const [BURST, RATE] = [500_000, 20_000];
/** This many bytes cost as much as one key. */
const BYTES_AS_KEY = 200;
/** A failed call does not say how much it carried. These are its assumed costs, in keys. */
const COST = { notSmall: 5000, largeFailed: 50_000 } as const;

/** Counts the keys of leases under one shared rate limit. etcd counts them only by sending them all. */
export class KeyCounter {
  readonly #limiter: RateLimiter;
  readonly #large = new WeakSet<TrackedLease>();
  #restsUntil = -Infinity;

  constructor(
    private readonly source: LeaseSource,
    private readonly clock: () => number,
  ) {
    this.#limiter = new RateLimiter(BURST, 1000 / RATE, clock);
  }

  /** When the keys of a lease may be counted next. Leases that were never counted go first. */
  dueAt({ countAt, keys }: TrackedLease): number {
    return Math.max(countAt, this.#restsUntil + (keys === null ? 0 : AGAIN_MS));
  }

  /** The time of a lease, and its keys. Takes a second call when it first has many. Fails as `leaseTimeToLive`. */
  async count(lease: TrackedLease, signal: AbortSignal): Promise<LeaseLife> {
    const isLarge = this.#large.has(lease);
    try {
      const life = await this.source.timeToLive(lease.id, {
        keys: true,
        signal,
        maxBytes: isLarge ? LARGE : SMALL,
      });
      this.#spend(life.keys.reduce((sum, { length }) => sum + 1 + length / BYTES_AS_KEY, 0));
      return life;
    } catch (error) {
      if (isLarge) this.#spend(COST.largeFailed);
      if (isLarge || !isOverLimit(error)) throw error;
      this.#spend(COST.notSmall);
      this.#large.add(lease);
      return this.count(lease, signal);
    }
  }

  #spend(keys: number): void {
    const waitMs = this.#limiter.spend(keys);
    if (waitMs > 0) this.#restsUntil = this.clock() + waitMs;
  }
}
