import { type KeyRange, MAX_PATH } from '@shared/contract/keys';
import type { ConnectionSource, Listed, Selection } from '@shared/contract/sources';
import { Failure } from '../base/failure';
import { readAhead } from '../base/scheduling/read-ahead';
import { caselessNeedle, exactNeedle } from '../base/search/needle';
import { countIn, type ReadAt } from '../etcd/calls/count';
import { isRefusal } from '../etcd/calls/grants';
import { ALL_KEYS } from '../etcd/calls/kv';
import { scan } from '../etcd/calls/scan';
import type { EtcdClient } from '../etcd/client/client';
import { asReadFrom } from '../etcd/expected-cluster';
import { common, mergeRanges, within, without } from '../etcd/ranges';
import type { OpenConnection, ReadOptions } from './source';
import { pickedRanges, prefixRange } from './connection/picked-ranges';
import { keyTest, survey, type Wanted } from './connection/survey';

/** The hits of a search by its ID; null when it is no longer kept. */
export type FindHits = (search: string) => readonly { readonly key: Uint8Array }[] | null;

/** Larger pages save few calls, and their keys outlive more garbage collections. */
const PAGE_KEYS = 5000;
/** For fewer keys, larger pages are not worth a count of the whole cluster. */
const MANY_KEYS = 2000;

/** Fixes the revision and counts the keys. PERMISSION_DENIED when the user may read none of them; REVISION_COMPACTED. */
export async function openConnection(
  source: ConnectionSource,
  { client, findHits, signal }: { client: EtcdClient; findHits: FindHits; signal: AbortSignal },
): Promise<OpenConnection> {
  const { prefix } = source;
  const wanted = wantedOf(source, findHits);
  const { revision, count, ranges, inRanges, isPartial } = await survey(wanted, {
    client,
    revision: BigInt(source.revision ?? 0),
    signal,
  });
  const expected = client.lineage.present;
  const isAll = prefix.length === 0 && !source.selection;

  async function* pages({ signal, from, keysOnly = false }: ReadOptions) {
    const rest = from?.length ? within({ key: from, rangeEnd: ALL_KEYS }, ranges) : ranges;
    const inCluster =
      isAll || inRanges < MANY_KEYS
        ? 0
        : await keysInCluster(ranges, inRanges, { client, revision: 0n, signal });
    const options = { signal, revision, expected, keysOnly, count: inRanges, inCluster, pageKeys: PAGE_KEYS };
    const isWanted = keyTest(wanted);
    for await (const { kvs } of scan(client, rest, options)) {
      const page = count === inRanges ? kvs : kvs.filter(({ key }) => isWanted(key));
      if (page.length > 0) yield page;
    }
  }

  return {
    kind: 'connection',
    prefix,
    count,
    revision,
    ranges,
    readFrom: asReadFrom(expected),
    isPartial: isPartial || source.within !== undefined,
    pages: (options) => readAhead(options.signal, (signal) => pages({ ...options, signal })),
    dispose: () => Promise.resolve(),
  };
}

function wantedOf({ prefix, selection, within: parts }: ConnectionSource, findHits: FindHits): Wanted {
  const whole = mergeRanges([prefixRange(prefix)]);
  const allowed = parts ? common(whole, mergeRanges(parts)) : whole;
  if (!selection) return { ranges: allowed, needle: null };
  const ranges = common(allowed, pickedRanges(listedOf(selection, findHits), selection.except));
  const filter = selection.kind === 'listed' ? selection.filter : undefined;
  if (!filter?.text.length) return { ranges, needle: null };
  return { ranges, needle: (filter.ignoreCase ? caselessNeedle : exactNeedle)(filter.text) };
}

function listedOf(selection: Selection, findHits: FindHits): Listed {
  if (selection.kind === 'listed') return selection;
  const keys = findHits(selection.search)?.map(({ key }) => key);
  if (!keys) throw new Failure('NOT_FOUND', { what: 'list', name: selection.search });
  // A hit has only the beginning of a very long key.
  return { keys, folders: keys.filter(({ length }) => length > MAX_PATH) };
}

/** 0 for a user who may not count them. etcd walks all that it counts, so the keys of a single range are not counted again. */
async function keysInCluster(ranges: readonly KeyRange[], inRanges: number, at: ReadAt): Promise<number> {
  const all = [prefixRange(new Uint8Array())];
  try {
    if (ranges.length > 1) return (await countIn(all, at)).count;
    return inRanges + (await countIn(without(all, ranges), at)).count;
  } catch (error) {
    if (isRefusal(error)) return 0;
    throw error;
  }
}
