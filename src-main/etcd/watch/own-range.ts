import { randomBytes } from 'node:crypto';

/** No real key continues with this many equal bytes. */
const RUN = 256;

/** The end of a range that is almost the same as another one. */
export interface OwnEnd {
  readonly rangeEnd: Uint8Array;
  /** Whether it has more keys than were asked for. A role may then refuse the range. */
  readonly isWider?: true;
}

/**
 * An end for a watch's range that no other watch has. etcd's gRPC proxy merges the watches of equal ranges, even while one is still
 * reading the past in batches of 1,000 revisions. That one then silently loses its other batches.
 *
 * The end moves down a little, so the range lacks only keys that continue with 256 bytes of 0xff. A single key has no room for that,
 * nor has any other end whose last byte is 0, so there it moves up.
 */
export function ownEnd(key: Uint8Array, rangeEnd: Uint8Array): OwnEnd {
  const marked = (start: Iterable<number>, fill: number) =>
    Buffer.concat([Uint8Array.from(start), Buffer.alloc(RUN, fill), randomBytes(8)]);
  const end = rangeEnd.length === 0 ? Buffer.concat([key, Uint8Array.of(0)]) : rangeEnd;
  const last = end.at(-1) ?? 0;
  if (last > 0) return { rangeEnd: marked([...end.subarray(0, -1), last - 1], 0xff) };
  const isEndless = rangeEnd.length === 1;
  return isEndless ? { rangeEnd: marked([], 0xff) } : { rangeEnd: marked(end, 0), isWider: true };
}
