import { MAX_ROWS } from '@shared/contract/base/procedures';

/** The rows `[from, to)`. */
export interface Range {
  readonly from: number;
  readonly to: number;
}

/**
 * The speeds that trigger a prefetch, in rows per render. The usual margin covers slower scrolling, and a jump predicts
 * nothing.
 */
const [SLOWEST, FASTEST] = [10, 100];
/** Fetches rows for `WANTED` renders ahead when the loaded ones last for fewer than `NEEDED`. */
const [WANTED, NEEDED] = [10, 4];
/** Scrolling counts as ended after this pause. Milliseconds. */
const ENDED_MS = 250;

/** Predicts where fast scrolling goes, so that rows are loaded before they become visible. */
export class ScrollPrefetch {
  #step = 0;
  #at = -Infinity;

  /** Takes the visible ranges of two consecutive renders. */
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

  /** The rows to fetch when the needed ones are not loaded. */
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
