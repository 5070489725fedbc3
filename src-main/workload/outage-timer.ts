/**
 * Measures outages: periods in which operations are sent but none is acknowledged. Times are milliseconds on one clock.
 */
export class OutageTimer {
  #waiting = 0;
  #since: number | null = null;
  #maxMs = 0;

  /** When the current outage began; null when there is none. */
  get since(): number | null {
    return this.#since;
  }

  asked(at: number): void {
    this.#waiting++;
    this.#since ??= at;
  }

  acknowledged(at: number): void {
    this.#maxMs = this.maxMs(at);
    this.#waiting--;
    this.#since = this.#waiting > 0 ? at : null;
  }

  /** A failed operation does not end an outage. */
  failed(): void {
    this.#waiting--;
  }

  /** The length of the current outage; 0 when there is none. */
  nowMs(at: number): number {
    return this.#since === null ? 0 : Math.max(0, at - this.#since);
  }

  /** The longest outage so far, including the current one. */
  maxMs(at: number): number {
    return Math.max(this.#maxMs, this.nowMs(at));
  }
}
