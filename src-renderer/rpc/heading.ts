import { MAX_ROWS } from '@shared/contract/base/procedures';

/** The rows `[from, to)`. */
export interface Range {
  readonly from: number;
  readonly to: number;
}

/** Rows a drawing. Slower scrolling does with the usual margin, and after a jump nobody knows what comes next. */
const [SLOWEST, FASTEST] = [10, 100];
/** Rows are fetched for so many drawings ahead, when they last for fewer than `NEEDED`. */
const [WANTED, NEEDED] = [10, 4];
/** Scrolling has ended after so long. Milliseconds. */
const ENDED_MS = 250;

/** Where fast scrolling leads, so that rows are there before they come into sight. */
export class Heading {
  #step = 0;
  #at = -Infinity;

  /** Takes the rows of two drawings in a row. */
  note(before: Range, now: Range): void {
    const step = now.from - before.from;
    if (step === 0) return;
    this.#step = step;
    this.#at = Math.abs(step) >= SLOWEST && Math.abs(step) <= FASTEST ? performance.now() : -Infinity;
  }

  /** The rows that should be loaded; null unless the user scrolls fast. */
  needed(shown: Range): Range | null {
    return this.#ahead(shown, NEEDED);
  }

  /** The rows to fetch when those are not. */
  wanted(shown: Range): Range | null {
    return this.#ahead(shown, WANTED);
  }

  #ahead({ from, to }: Range, drawings: number): Range | null {
    if (performance.now() - this.#at > ENDED_MS) return null;
    const way = this.#step * drawings;
    return way > 0
      ? { from, to: Math.min(to + way, from + MAX_ROWS) }
      : { from: Math.max(0, from + way, to - MAX_ROWS), to };
  }
}
