import { searchBounds, type SearchHit, type SearchQuery } from '@shared/contract/search';
import type { KeyValue } from '../../etcd/gen/mvcc_pb';
import { hexId } from '../../etcd/ids';
import type { EtcdClient } from '../../etcd/links/client';
import { scan } from '../source/scan';
import { BATCH_BYTES, type Finding, hitOf, type Searching } from './in-keys';
import type { Batch, Sifted } from './sift';

/** Where the values come from. */
export interface ValueSource {
  readonly client: EtcdClient;
  /** What each value decodes to. */
  readonly contents: (kvs: readonly KeyValue[], signal: AbortSignal) => Promise<Uint8Array[]>;
}

/** Whether names are not enough. Metadata takes values, too: without them etcd tells no sizes, and 3.7 no leases. */
export function readsValues(query: SearchQuery): boolean {
  return (
    query.target !== 'keys' || query.lease !== 'any' || searchBounds.some((name) => query[name] !== null)
  );
}

/** Searches the keys that changed after a revision, with their values. Reads all ranges from the cluster, and fails as `scan` does. */
export async function* inValues(
  searching: Searching,
  { client, contents }: ValueSource,
  after: bigint,
): AsyncGenerator<Finding, void, void> {
  const { query, ranges, index, signal } = searching;
  for await (const { kvs: all, revision } of scan(client, ranges, { signal, index })) {
    const kvs = all.filter((kv) => kv.modRevision > after && passes(kv, query));
    const keys = await matchesIn(
      searching,
      'keys',
      query.target === 'values' ? [] : kvs.map(({ key }) => key),
    );
    const values = await matchesIn(
      searching,
      'values',
      query.target === 'keys' ? [] : await contents(kvs, signal),
    );
    const hits = kvs.flatMap((kv, at): SearchHit[] => {
      const [inKey, inValue] = [keys.get(at)?.found ?? null, values.get(at)?.snippet ?? null];
      return inKey || inValue ? [{ ...hitOf(kv.key, inKey), inValue, stored: storedOf(kv) }] : [];
    });
    yield { hits, searched: all.length, revision };
  }
}

function storedOf({ value, modRevision, lease }: KeyValue): SearchHit['stored'] {
  return { size: value.length, modRevision: String(modRevision), lease: lease === 0n ? null : hexId(lease) };
}

function passes({ value, modRevision, lease }: KeyValue, query: SearchQuery): boolean {
  const fitting = lease === 0n ? ['any', 'none'] : ['any', 'some', hexId(lease)];
  return (
    fitting.includes(query.lease) &&
    isBetween(value.length, query.minSize, query.maxSize) &&
    isBetween(modRevision, query.minRevision, query.maxRevision)
  );
}

function isBetween(figure: number | bigint, least: number | null, most: number | null): boolean {
  return figure >= (least ?? 0) && figure <= (most ?? Infinity);
}

/** The matches by the position of their items, which go to the thread in batches. */
async function matchesIn({ query, sift }: Searching, of: Batch['of'], items: readonly Uint8Array[]) {
  const matches = new Map<number, Sifted>();
  for (let from = 0, to = 0; from < items.length; from = to) {
    const ends: number[] = [];
    for (let size = 0; to < items.length && size < BATCH_BYTES; to++)
      ends.push((size += items[to]?.length ?? 0));
    const bytes = Buffer.concat(items.slice(from, to));
    for (const match of await sift({ pattern: query, of, bytes, ends })) matches.set(from + match.at, match);
  }
  return matches;
}
