import { prefixEnd, sharedLength } from '@shared/bytes';

/** etcd may walk this many pages' keys for each page. */
const MAX_PAGES_WALKED = 8;
/** Smaller pages count as this large: walking eight of them takes etcd a few milliseconds, like any call. Keys. */
const MIN_WIDTH = 4000;
/** The first end at a position covers only the rest of a prefix, so it takes two to show that they are too close. */
const MAX_MISSES = 2;

interface Answer {
  readonly kvs: readonly { readonly key: Uint8Array }[];
  readonly more: boolean;
  /** All keys up to the end of the request. */
  readonly count: bigint;
}

/**
 * Guesses where the requests of a scan should end, because etcd walks a request's whole range whatever its limit. After
 * a page from `a/03/x` to `a/07/y` the ends are `a/08`, `a/09` and so on. When these bring few keys, an earlier byte is
 * counted up. Unlike `PageEnds` it tries only bytes in which keys have differed, since small pages often lie inside one
 * folder with a long name. A bad guess costs one call and loses no key.
 */
export class ScanEnds {
  /** undefined for the end of the range. */
  next: Uint8Array | undefined;
  /** The positions at which keys have first differed, and the one that is counted up; -1 for none. */
  readonly #branches = new Set<number>();
  #position = -1;
  #last: Uint8Array | undefined;
  /** Keys since `next` was set, and ends in a row that brought too few. */
  #read = 0;
  #misses = 0;

  /** Takes the answer to a request for `limit` keys that ended at `next`. */
  learn({ kvs, more, count }: Answer, limit: number): void {
    const width = Math.max(limit, MIN_WIDTH);
    const [first, last] = [kvs[0]?.key, kvs.at(-1)?.key];
    this.#read += kvs.length;
    if (first && last) {
      const position = sharedLength(first, last);
      this.#branches.add(position).add(sharedLength(this.#last ?? first, last));
      this.#last = last;
      if (more && count > MAX_PAGES_WALKED * width) {
        [this.#position, this.#misses] = [position, 0];
        this.#endAfter(last);
      }
    }
    if (more || !this.next) return;
    this.#misses = this.#read < width / 4 ? this.#misses + 1 : 0;
    if (this.#misses === MAX_MISSES) {
      this.#position = Math.max(-1, ...[...this.#branches].filter((each) => each < this.#position));
      this.#misses = 0;
    }
    this.#endAfter(this.next);
  }

  #endAfter(key: Uint8Array): void {
    const end = prefixEnd(key.subarray(0, this.#position + 1));
    this.next = Buffer.compare(end, key) > 0 ? end : undefined;
    this.#read = 0;
  }
}
