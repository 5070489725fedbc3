/** The longest wait, and the first that is not 0. Milliseconds. */
const LAST_MS = 1000;
const FIRST_MS = 50;
/** A try that lasted this long resets the backoff. Milliseconds. */
const LASTING_MS = 1000;

/** The first and the longest wait after a refusal. Milliseconds. */
const REFUSED_MS = 5000;
const LAST_REFUSED_MS = 30_000;

/**
 * The wait before retrying a refused call, given the number of earlier refusals in a row. Only a person can fix a
 * password, role or certificate, and etcd does not announce the change, so we poll. Milliseconds.
 */
export function refusalBackoffMs(refusals: number): number {
  return Math.min(REFUSED_MS * 2 ** refusals, LAST_REFUSED_MS);
}

/**
 * The pause after periodic work that took `tookMs`, so that it uses less than a tenth of the link and the server.
 * Milliseconds.
 */
export function cooldownMs(tookMs: number): number {
  return 10 * tookMs;
}

/**
 * Exponential backoff: no wait after the first failure, then 50 ms, doubling up to a second. Resets when a try lasts a
 * second.
 */
export class Backoff {
  readonly #clock: () => number;
  /** When the last try began. */
  #triedAt = -Infinity;
  #waitMs = 0;

  /** `clock` is in milliseconds, monotonic. */
  constructor(clock: () => number = () => performance.now()) {
    this.#clock = clock;
  }

  /** Call this after each failure. Returns milliseconds; the next try is assumed to begin after them. */
  next(): number {
    const now = this.#clock();
    const lasted = now - this.#triedAt >= LASTING_MS;
    this.#waitMs = lasted ? 0 : Math.min(Math.max(this.#waitMs * 2, FIRST_MS), LAST_MS);
    this.#triedAt = now + this.#waitMs;
    return this.#waitMs;
  }
}
