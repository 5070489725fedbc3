/**
 * A token bucket. An action may run once in `intervalMs` on average, and up to `burst` times in a row after a quiet
 * period.
 */
export class RateLimiter {
  #saved: number;
  #at: number;

  constructor(
    private readonly burst: number,
    private readonly intervalMs: number,
    private readonly clock: () => number = () => performance.now(),
  ) {
    this.#saved = burst;
    this.#at = clock();
  }

  /** Spends `count` actions. Returns the milliseconds until the next is allowed, 0 when one is still left. */
  spend(count = 1): number {
    const now = this.clock();
    this.#saved = Math.min(this.burst, this.#saved + (now - this.#at) / this.intervalMs) - count;
    this.#at = now;
    return Math.max(0, (1 - this.#saved) * this.intervalMs);
  }
}
