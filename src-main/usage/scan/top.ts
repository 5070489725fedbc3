/** Keeps the items with the highest scores above 0. Of equal ones, it keeps the first. */
export class Top<T> {
  readonly #ranked: { readonly score: number; readonly item: T }[] = [];
  #least = 0;

  constructor(private readonly size: number) {}

  /** Highest first. */
  get items(): T[] {
    return this.#ranked.map(({ item }) => item);
  }

  /** Whether an item with this score would be kept. */
  admits(score: number): boolean {
    return score > this.#least;
  }

  add(score: number, item: T): void {
    if (!this.admits(score)) return;
    const ranked = this.#ranked;
    ranked.splice(ranked.findLastIndex((each) => each.score >= score) + 1, 0, { score, item });
    if (ranked.length > this.size) ranked.pop();
    this.#least = ranked[this.size - 1]?.score ?? 0;
  }
}
