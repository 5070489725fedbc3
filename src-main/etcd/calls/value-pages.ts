import { isFailure } from '../../base/failure';

/* etcd limits an answer only by its number of keys. So pages with values start small, and grow with the sizes seen so far. */

const GROWTH = 4;
/** A smaller page wastes round trips, and a larger one blocks the engine. */
const [MIN_BYTES, MAX_BYTES] = [100_000, 4 * 2 ** 20];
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

/** How many bytes the next page should have, after one of `bytes` took this long. */
export function roomAfter(bytes: number, tookMs: number): number {
  return Math.min(Math.max((bytes * PACE_MS) / Math.max(tookMs, 1), MIN_BYTES), MAX_BYTES);
}

/** Whether an answer was longer than the `maxBytes` of its call. */
export function isOverLimit(error: unknown): boolean {
  return (
    isFailure(error) &&
    error.value.code === 'ANSWER_UNREADABLE' &&
    error.value.data.reason.kind === 'too-large'
  );
}

/** Single keys that are read at the same time, and their bytes. On a narrow link, more would hold up the user's own calls. */
const AT_ONCE = { keys: 8, bytes: 32 * 1024 };

/**
 * Calls `read` for each item and returns the results in order. It begins with one call at a time, and makes more at once
 * while the values are small. `read` tells the size of the value that it got, in bytes. After `turnMs` it begins no further
 * call, and returns the first results.
 */
export async function readEach<T, R>(
  items: readonly T[],
  read: (item: T) => Promise<{ result: R; bytes: number }>,
  turnMs = Infinity,
): Promise<R[]> {
  const until = performance.now() + turnMs;
  const results: R[] = [];
  for (let width = 1; results.length < items.length && performance.now() < until;) {
    const some = await Promise.all(items.slice(results.length, results.length + width).map(read));
    results.push(...some.map(({ result }) => result));
    const largest = Math.max(1, ...some.map(({ bytes }) => bytes));
    width = Math.min(Math.floor(AT_ONCE.bytes / largest) || 1, 2 * width, AT_ONCE.keys);
  }
  return results;
}
