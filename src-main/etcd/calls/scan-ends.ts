import type { RangeResponse } from '../gen/kv_pb';
import { PageEnds } from './page-ends';

/** etcd may walk this many pages' keys for each page. */
const MAX_PAGES_WALKED = 8;
/** Smaller pages count as this large: walking eight of them takes etcd a few milliseconds, like any call. Keys. */
const MIN_WIDTH = 4000;

/** Where the requests of a scan should end, so that etcd does not walk the whole rest of the range for each page. */
export class ScanEnds {
  /** undefined for the end of the range. */
  next: Uint8Array | undefined;
  #guesses: PageEnds | undefined;
  /** Keys that were read since `next` was set. */
  #read = 0;

  /** Takes the answer to a request for `limit` keys that ended at `next`. */
  learn(
    { kvs, more, count }: Pick<RangeResponse, 'kvs' | 'more' | 'count'>,
    limit: number,
    tookMs: number,
  ): void {
    const width = Math.max(limit, MIN_WIDTH);
    const [first, last] = [kvs[0], kvs.at(-1)];
    this.#read += kvs.length;
    if (!more) this.#guesses?.brought(this.#read, tookMs);
    else if (first && last && count > MAX_PAGES_WALKED * width) {
      this.#guesses ??= new PageEnds(tookMs);
      this.#guesses.startAfter(first.key, last.key, (MAX_PAGES_WALKED / 2) * width);
    } else return;
    this.next = this.#guesses?.next();
    this.#read = 0;
  }
}
