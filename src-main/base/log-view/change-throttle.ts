import type { Disposable } from '../lifecycle';

/** A flood brings this many rows in this many milliseconds: a dozen screens, which nobody can read. */
const [FLOOD_ROWS, FLOOD_MS] = [500, 500];

/** Reports each change of a list at once, but only two a second during a flood, when each replaces all rows in view. */
export class ChangeThrottle implements Disposable {
  #timer: NodeJS.Timeout | undefined;
  #rows = 0;
  /** Rows at the start of the timer. */
  #before = 0;
  #isFlood = false;
  #isDue = false;

  constructor(private readonly tell: () => void) {}

  /** `rows` is how many rows the list has ever had. */
  changed(rows: number): void {
    this.#rows = rows;
    if (!this.#timer) this.#count();
    if (this.#isFlood) this.#isDue = true;
    else this.tell();
  }

  dispose(): void {
    clearTimeout(this.#timer);
  }

  #count(): void {
    this.#before = this.#rows;
    this.#timer = setTimeout(() => {
      this.#timer = undefined;
      this.#isFlood = this.#rows - this.#before >= FLOOD_ROWS;
      if (this.#isFlood) this.#count();
      if (this.#isDue) this.tell();
      this.#isDue = false;
    }, FLOOD_MS);
  }
}
