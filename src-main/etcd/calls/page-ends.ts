import { prefixEnd } from '@shared/bytes';

/** Yields where a page should end, and takes how many keys the last page that arrived had. */
export type PageEnds = Generator<Uint8Array, undefined, number>;

/**
 * Guesses where the pages after a full one end. etcd counts all keys up to the end of a range whatever the limit, so pages
 * that all reach to the last key cost it a time that grows with the square of the keys. After a page from `a/03x` to `a/07y`,
 * the next ones end at `a/08`, `a/09` and so on while they bring `enough` keys, and then at `a/1`, `a/2`. A bad guess costs
 * one call and loses no key.
 */
export function* pageEnds(first: Uint8Array, last: Uint8Array, enough: number): PageEnds {
  let shared = 0;
  while (shared < first.length && first[shared] === last[shared]) shared++;
  let end = last;
  for (const length of [shared + 1, shared]) {
    // The first page is the rest of a prefix, so its size says nothing, and a size may be told a page late.
    for (let page = 0, keys = 0; page < 3 || keys >= enough; page++) {
      const next = prefixEnd(end.subarray(0, length));
      if (Buffer.compare(next, end) <= 0) return;
      keys = yield (end = next);
    }
  }
  return;
}
