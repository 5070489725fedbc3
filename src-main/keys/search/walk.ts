import type { KeyRange } from '@shared/contract/keys';
import { endOf, nextKey } from '@shared/key-ranges';
import { Failure } from '../../base/failure';
import { EventLoopYielder } from '../../base/scheduling/slices';
import type { Chunk } from '../index/chunk';
import type { KeyIndex } from '../index/key-index';

/** The keys `[from, to)` of a chunk. Valid until the event loop turns. */
export interface Run {
  readonly chunk: Chunk;
  readonly from: number;
  readonly to: number;
}

/** How many keys of the index are in a range. */
export function countIn(index: KeyIndex, range: KeyRange): number {
  const end = endOf(range);
  return (end ? index.rank(end) : index.size) - index.rank(range.key);
}

/**
 * Passes the keys of a range to `take`, in order, and yields after each slice of time, or sooner when `take` returns
 * `enough`. It yields how many keys the slice had. The index may change between slices: a key that stays is passed once.
 * CANCELLED.
 */
export async function* walk(
  index: KeyIndex,
  range: KeyRange,
  signal: AbortSignal | undefined,
  take: (run: Run) => 'more' | 'enough',
): AsyncGenerator<number, void, void> {
  const end = endOf(range);
  const yielder = new EventLoopYielder();
  for (let key = range.key; ;) {
    if (signal?.aborted) throw new Failure('CANCELLED', { action: 'search' });
    const [first, last] = [index.rank(key), end ? index.rank(end) : index.size];
    if (first >= last) return;
    let at = first;
    for (let place = index.chunkOf(at); at < last; place++) {
      const [chunk, start] = [index.chunks[place], index.startOf(place)];
      if (!chunk) break;
      const run = { chunk, from: at - start, to: Math.min(chunk.count, last - start) };
      at = start + run.to;
      if (take(run) === 'enough' || yielder.isDue) break;
    }
    key = nextKey(index.at(at - 1));
    yield at - first;
    await yielder.yieldNow();
  }
}
