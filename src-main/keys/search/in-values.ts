import { isUtf8 } from 'node:buffer';
import { emptyQuery, searchBounds, type SearchHit, type SearchQuery } from '@shared/contract/search';
import { isNamedSecret } from '../../base/secrets/verdict';
import type { KeyValue } from '../../etcd/gen/mvcc_pb';
import { hexId } from '../../etcd/ids';
import type { EtcdClient } from '../../etcd/client/client';
import { scan } from '../../etcd/calls/scan';
import { BATCH_BYTES, type Finding, hitOf, type SearchContext } from './in-keys';
import { type Batch, type BatchMatch } from './match-batch';

/** Where the values come from. */
export interface ValueSource {
  readonly client: EtcdClient;
  /** What the first values decode to, at least one of them; null for one that is too complex. */
  readonly contents: (kvs: readonly KeyValue[], signal: AbortSignal) => Promise<(Uint8Array | null)[]>;
}

/** Whether names are not enough. Metadata takes values, too: without them etcd tells no sizes, and 3.7 no leases. */
export function readsValues(query: SearchQuery): boolean {
  return (
    query.target !== 'keys' || query.lease !== 'any' || searchBounds.some((name) => query[name] !== null)
  );
}

/** Searches the keys that changed after a revision, with their values. Reads all ranges from the cluster, and fails as `scan` does. */
export async function* inValues(
  context: SearchContext,
  { client, contents }: ValueSource,
  after: bigint,
): AsyncGenerator<Finding, void, void> {
  const { query, ranges, index, signal } = context;
  for await (const { kvs: all, revision } of scan(client, ranges, { signal, index })) {
    const left = all.filter((kv) => kv.modRevision > after && passes(kv, query));
    let skipped = all.length - left.length;
    do {
      const decoded = query.target === 'keys' ? null : await contents(left, signal);
      const kvs = left.splice(0, decoded?.length ?? left.length);
      const undecoded = decoded?.filter((content) => !content).length ?? 0;
      yield {
        hits: await hitsIn(context, kvs, decoded),
        searched: skipped + kvs.length,
        undecoded,
        revision,
      };
      skipped = 0;
    } while (left.length > 0);
  }
}

/** `decoded` is null when only the names are searched. */
async function hitsIn(
  context: SearchContext,
  kvs: readonly KeyValue[],
  decoded: readonly (Uint8Array | null)[] | null,
): Promise<SearchHit[]> {
  const names = context.query.target === 'values' ? [] : kvs.map(({ key }) => key);
  const keys = await matchesIn(context, 'keys', names);
  const contents = decoded && kvs.map(({ value }, at) => decoded[at] ?? value);
  const values = contents ? await snippetsOf(context, kvs, contents) : [];
  return kvs.flatMap((kv, at) => {
    const [inKey, inValue] = [keys.get(at)?.found ?? null, values[at] ?? null];
    return inKey || inValue ? [{ ...hitOf(kv.key, inKey), inValue, stored: storedOf(kv) }] : [];
  });
}

/** What matches in each value: in its decoded form, or else in the stored text of a token or of base64. */
async function snippetsOf(
  context: SearchContext,
  kvs: readonly KeyValue[],
  decoded: readonly Uint8Array[],
): Promise<SearchHit['inValue'][]> {
  const inDecoded = await matchesIn(context, 'values', decoded);
  const snippets = kvs.map((_, at) => inDecoded.get(at)?.snippet ?? null);
  const texts = kvs.flatMap(({ value }, at) => {
    const content = decoded[at] ?? value;
    return !snippets[at] && Buffer.compare(value, content) !== 0 && isUtf8(value)
      ? { at, value, content }
      : [];
  });
  const inStored = await matchesIn(
    context,
    'values',
    texts.map(({ value }) => value),
  );
  // The empty text matches every content, and so tells which have secrets.
  const inContents = await matchesIn(
    { ...context, query: emptyQuery },
    'values',
    inStored.size === 0
      ? []
      : texts.map(({ content }, index) => (inStored.has(index) ? content : new Uint8Array())),
  );
  for (const [index, { at }] of texts.entries()) {
    const snippet = inStored.get(index)?.snippet;
    if (snippet) snippets[at] = inContents.get(index)?.hasSecrets ? 'masked' : snippet;
  }
  return kvs.map(({ key, value }, at) => {
    const snippet = snippets[at] ?? null;
    return snippet && isNamedSecret(key, value) ? 'masked' : snippet;
  });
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

function isBetween(figure: number | bigint, min: number | null, max: number | null): boolean {
  return figure >= (min ?? 0) && figure <= (max ?? Infinity);
}

/** The matches by the position of their items, which go to the thread in batches. */
async function matchesIn(
  { query, matchBatch }: SearchContext,
  of: Batch['of'],
  items: readonly Uint8Array[],
) {
  const matches = new Map<number, BatchMatch>();
  for (let from = 0, to = 0; from < items.length; from = to) {
    const ends: number[] = [];
    for (let size = 0; to < items.length && size < BATCH_BYTES; to++)
      ends.push((size += items[to]?.length ?? 0));
    const bytes = Buffer.concat(items.slice(from, to));
    for (const match of await matchBatch({ pattern: query, of, bytes, ends }))
      matches.set(from + match.at, match);
  }
  return matches;
}
