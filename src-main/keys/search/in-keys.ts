import { type KeyRange, MAX_PATH } from '@shared/contract/keys';
import type { SearchHit, SearchQuery } from '@shared/contract/search';
import type { KeyIndex } from '../index/key-index';
import { keysWith } from '../tree/matches';
import type { Found } from '../../base/search/needle';
import { canBeSlow, finderOf } from './pattern';
import { type Batch, itemOf, type BatchMatch } from './match-batch';
import { type Run, walk } from './walk';

/** What a search works with. */
export interface SearchContext {
  readonly query: SearchQuery;
  readonly index: KeyIndex;
  /** Merged, in order. */
  readonly ranges: readonly KeyRange[];
  readonly signal: AbortSignal;
  /** Searches a batch in the thread. REGEX_TOO_SLOW. */
  readonly matchBatch: (batch: Batch) => Promise<BatchMatch[]>;
}

/** The hits among the next keys. */
export interface Finding {
  readonly hits: readonly SearchHit[];
  readonly searched: number;
  readonly undecoded?: number;
  readonly revision?: bigint;
}

/** A harmless regular expression searches this many bytes in a small part of its time limit. */
export const BATCH_BYTES = 256 * 1024;

/** A hit with a copy of its key. */
export function hitOf(key: Uint8Array, inKey: Found | null): SearchHit {
  return { key: new Uint8Array(key.subarray(0, MAX_PATH + 1)), inKey, inValue: null, stored: null };
}

/** Searches the names of the listed keys. Does not ask the cluster. */
export async function* inKeys(context: SearchContext): AsyncGenerator<Finding, void, void> {
  const inRange = canBeSlow(context.query) ? inThread : inPlace;
  for (const range of context.ranges) yield* inRange(context, range);
}

async function* inPlace({ query, index, signal }: SearchContext, range: KeyRange) {
  const finder = finderOf(query);
  const hits: SearchHit[] = [];
  const take = ({ chunk, from, to }: Run) => {
    for (const at of finder.needle ? keysWith(chunk, finder.needle) : Array(to).keys()) {
      const found = at >= from && at < to && finder.find(chunk.view(at));
      if (found) hits.push(hitOf(chunk.view(at), found));
    }
    return 'more' as const;
  };
  for await (const searched of walk(index, range, signal, take)) yield { hits: hits.splice(0), searched };
}

async function* inThread({ query, index, signal, matchBatch }: SearchContext, range: KeyRange) {
  const parts: Uint8Array[] = [];
  const ends: number[] = [];
  const take = ({ chunk, from, to }: Run) => {
    const shift = (ends.at(-1) ?? 0) - chunk.start(from);
    parts.push(new Uint8Array(chunk.bytes.subarray(chunk.start(from), chunk.start(to))));
    for (let at = from; at < to; at++) ends.push(shift + chunk.end(at));
    return shift + chunk.start(to) < BATCH_BYTES ? 'more' : 'enough';
  };
  for await (const searched of walk(index, range, signal, take)) {
    const batch: Batch = {
      pattern: query,
      of: 'keys',
      bytes: Buffer.concat(parts.splice(0)),
      ends: ends.splice(0),
    };
    yield {
      hits: (await matchBatch(batch)).map(({ at, found }) => hitOf(itemOf(batch, at), found)),
      searched,
    };
  }
}
