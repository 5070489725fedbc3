import type { ProgramCalls } from '@shared/contract/program-drills';

/** So many successes show a pace. */
const MIN_STEADY_CALLS = 4;
/** A steady program is silent for at most this many of its usual pauses, and this many milliseconds more. */
const [PAUSES, SLACK_MS] = [3, 200];

/**
 * Finds the longest time for which a program needed a success and had none. The time in which it asks for nothing does not
 * count. Give it events in the order in which they end. Times are milliseconds.
 */
export class Outages {
  #successes = 0;
  #firstSuccessAt = 0;
  #lastSuccessAt = 0;
  #waitsSince: number | null = null;
  #longest = 0;

  /** Whether it has had no success since a failure, or since its next call was due. */
  get isOpen(): boolean {
    return this.#waitsSince !== null;
  }

  get #usualPause(): number {
    return (this.#lastSuccessAt - this.#firstSuccessAt) / (this.#successes - 1);
  }

  succeeded(from: number, to: number): void {
    this.failed(from);
    this.#longest = Math.max(this.#longest, to - (this.#waitsSince ?? to));
    this.#waitsSince = null;
    if (this.#successes++ === 0) this.#firstSuccessAt = to;
    this.#lastSuccessAt = Math.max(this.#lastSuccessAt, to);
  }

  failed(from: number): void {
    this.#waitsSince = Math.min(this.#waitsSince ?? Infinity, Math.max(from, this.#lastSuccessAt));
  }

  /** Whether it was still calling at its usual pace at that time. */
  isSteadyAt(at: number): boolean {
    return (
      this.#successes >= MIN_STEADY_CALLS && at - this.#lastSuccessAt <= PAUSES * this.#usualPause + SLACK_MS
    );
  }

  /** A fault hit its member. Its next calls may never reach the relay, so a steady program waits from when one is due. */
  lostMember(at: number): void {
    if (this.isSteadyAt(at)) this.failed(Math.max(at, this.#lastSuccessAt + this.#usualPause));
  }

  /** Null when it has never needed a success. */
  longest(now: number): ProgramCalls['outage'] {
    if (this.#successes === 0 && !this.isOpen) return null;
    const open = now - (this.#waitsSince ?? now);
    return { duration: Math.round(Math.max(open, this.#longest) * 1000), isOpen: open > this.#longest };
  }
}
