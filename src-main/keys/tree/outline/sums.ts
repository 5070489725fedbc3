/** The sum before each item, and at the end the sum of all. */
export function sums<T>(items: readonly T[], of: (item: T) => number): number[] {
  const before = [0];
  let sum = 0;
  for (const item of items) before.push((sum += of(item)));
  return before;
}

/** How many positions of `[0, length)` pass a test that only the first ones pass: a binary search. */
export function countWhile(length: number, passes: (at: number) => boolean): number {
  let low = 0;
  let high = length;
  while (low < high) {
    const middle = (low + high) >>> 1;
    if (passes(middle)) low = middle + 1;
    else high = middle;
  }
  return low;
}

const UNKNOWN = -1;

/** Sums over items that change. Asks only the changed ones again: to visit all chunks of ten million keys takes milliseconds. */
export class RunningSums {
  readonly #figures: number[] = [];
  readonly #before = [0];
  /** The sums are right up to this place. */
  #summed = 0;

  constructor(private readonly of: (place: number) => number) {}

  changed(place: number): void {
    if (place < this.#figures.length) this.#figures[place] = UNKNOWN;
    if (place < this.#summed) this.#summed = place;
  }

  /** The sum of the items before that place. */
  before(place: number): number {
    const figures = this.#figures;
    const before = this.#before;
    for (let at = this.#summed; at < place; at++) {
      if (at === figures.length || figures[at] === UNKNOWN) figures[at] = this.of(at);
      before[at + 1] = (before[at] ?? 0) + (figures[at] ?? 0);
    }
    if (place > this.#summed) this.#summed = place;
    return before[place] ?? 0;
  }
}
