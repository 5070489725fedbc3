import { prefixEnd } from '@shared/bytes';

/** A page whose end was guessed is worth its call with this share of the keys that were asked for. */
const ENOUGH = 1 / 16;
/** Minimum guesses of each width. The first covers only the rest of a prefix, and results can arrive one page late. */
const TRIES = 3;
/** A page with fewer keys has wasted its call. */
const FEW = 100;
/** Wasted calls in a row, at most: keys may be very long. */
const MAX_WASTED = 100;

/**
 * Guesses where the pages after a full one end. etcd counts all keys up to the end of a range whatever the limit, so pages
 * that all reach to the last key cost it a time that grows with the square of the keys. After a page from `a/03x` to `a/07y`,
 * the next ones end at `a/08`, `a/09` and so on while they bring enough keys, and then at `a/1`, `a/2`, `b`. A bad guess costs
 * one call and loses no key.
 */
export class PageEnds {
  #end: Uint8Array = new Uint8Array();
  /** The length of the next guess, and how many guesses of that length were made. */
  #length = 0;
  #tries = 0;
  #enough = 0;
  #hadEnough = false;
  #wasted = { calls: 0, ms: 0 };

  /** `budgetMs`: how long wasted calls may take in a row. */
  constructor(private readonly budgetMs: number) {}

  /** A full page went from `first` to `last`; the next ones ask for `limit` keys. */
  startAfter(first: Uint8Array, last: Uint8Array, limit: number): void {
    let shared = 0;
    while (shared < first.length && first[shared] === last[shared]) shared++;
    [this.#end, this.#length, this.#enough] = [last, shared + 1, limit * ENOUGH];
    [this.#tries, this.#wasted] = [0, { calls: 0, ms: 0 }];
  }

  /** A page has reached its end. */
  brought(keys: number, tookMs: number): void {
    this.#hadEnough = keys >= this.#enough;
    const { calls, ms } = this.#wasted;
    this.#wasted = keys < FEW ? { calls: calls + 1, ms: ms + tookMs } : { calls: 0, ms: 0 };
  }

  /** Where the next page should end; undefined for no guess. */
  next(): Uint8Array | undefined {
    if (this.#tries >= TRIES && !this.#hadEnough) [this.#length, this.#tries] = [this.#length - 1, 0];
    if (this.#length <= 0 || this.#wasted.calls >= MAX_WASTED || this.#wasted.ms > this.budgetMs)
      return undefined;
    this.#tries++;
    const next = prefixEnd(this.#end.subarray(0, this.#length));
    return Buffer.compare(next, this.#end) > 0 ? (this.#end = next) : undefined;
  }
}
