/** For how long nothing is acknowledged although something was asked. Times are milliseconds on any one clock. */
export class Silence {
  #waiting = 0;
  #since: number | null = null;
  #longestMs = 0;

  /** When the present one began; null when nobody waits for anything. */
  get since(): number | null {
    return this.#since;
  }

  asked(at: number): void {
    this.#waiting++;
    this.#since ??= at;
  }

  acknowledged(at: number): void {
    this.#longestMs = this.longestMs(at);
    this.#waiting--;
    this.#since = this.#waiting > 0 ? at : null;
  }

  /** A failure ends no silence. */
  failed(): void {
    this.#waiting--;
  }

  /** 0 when nobody waits for anything. */
  nowMs(at: number): number {
    return this.#since === null ? 0 : Math.max(0, at - this.#since);
  }

  /** The one that lasts included. */
  longestMs(at: number): number {
    return Math.max(this.#longestMs, this.nowMs(at));
  }
}
