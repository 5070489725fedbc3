/* etcd limits an answer only by its number of keys. So pages with values start small, and grow with the sizes seen so far. */

const GROWTH = 4;
/** A smaller page wastes round trips, and a larger one blocks the engine. */
const [LEAST_BYTES, MOST_BYTES] = [100_000, 4 * 2 ** 20];
/** How long a page should take over a narrow link. Milliseconds. */
const PACE_MS = 15_000;

/** How many keys were read, and their size including their values. */
interface Brought {
  readonly keys: number;
  readonly bytes: number;
}

/** How many keys to ask for after a page of `limit`, so that they take about `room` bytes, or one key more. */
export function keysFor(room: number, limit: number, { keys, bytes }: Brought): number {
  return Math.min(limit * GROWTH, Math.floor((keys * room) / Math.max(bytes, 1)) + 1);
}

/** How many bytes the next page should have, after one of `bytes` took so long. */
export function roomAfter(bytes: number, tookMs: number): number {
  return Math.min(Math.max((bytes * PACE_MS) / Math.max(tookMs, 1), LEAST_BYTES), MOST_BYTES);
}
