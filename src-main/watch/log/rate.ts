import { RATE_SECONDS } from '@shared/contract/watch';

/** Counts the events of each second, for the last `RATE_SECONDS`. */
export class Rate {
  readonly #counts = new Map<number, number>();

  /** `clock` only goes forward; milliseconds. */
  constructor(private readonly clock: () => number) {}

  add(events: number): void {
    const now = this.#second;
    if (!this.#counts.has(now))
      for (const second of this.#counts.keys()) if (second < now - RATE_SECONDS) this.#counts.delete(second);
    this.#counts.set(now, (this.#counts.get(now) ?? 0) + events);
  }

  /** Events in the last whole second. */
  get latest(): number {
    return this.#counts.get(this.#second - 1) ?? 0;
  }

  /** Whether `latest` is 0 and stays so until the next event. */
  get rests(): boolean {
    return this.latest === 0 && !this.#counts.has(this.#second);
  }

  /** Events in each whole second, oldest first. */
  get history(): number[] {
    const first = this.#second - RATE_SECONDS;
    return Array.from({ length: RATE_SECONDS }, (_, at) => this.#counts.get(first + at) ?? 0);
  }

  get #second(): number {
    return Math.floor(this.clock() / 1000);
  }
}
