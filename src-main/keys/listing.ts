import type { KeyRange } from '@shared/contract/keys';
import type { LiveKeys } from './index/live-keys';
import { endOf } from '../etcd/ranges';
import { linkedAbort } from '../etcd/signals';
import { Reconcile } from './reconcile';
import { Breather } from '../base/pace/slices';
import type { KeyPage } from '../etcd/calls/key-pages';
import { allKeys, type KeySource } from './source/source';

/** The progress of a listing. `total` is null until everything is counted. */
export interface ListingProgress {
  readonly loaded: number;
  readonly total: number | null;
  readonly revision: bigint;
}

export interface ListingOptions {
  readonly signal: AbortSignal;
  /** Called after every few milliseconds of work. */
  readonly progress: (progress: ListingProgress) => void;
}

/** After a range of up to so many keys, so many ranges are asked for at once. */
const [SMALL_RANGE, RANGES_AHEAD] = [100, 8];

/**
 * Makes `keys` match the cluster's keys in these ranges (merged, in order), all at one revision, which it returns.
 * Never blocks the event loop for longer than a slice. Fetches the next page while it processes one. When it fails
 * or is aborted, keeps what it has so far, for the next listing to correct.
 */
export async function list(
  keys: LiveKeys,
  source: KeySource,
  ranges: readonly KeyRange[],
  { signal, progress }: ListingOptions,
): Promise<bigint> {
  const breather = new Breather();
  let revision: bigint | null = null;
  let loaded = 0;

  const breathe = async () => {
    keys.tell();
    await breather.breathe();
    signal.throwIfAborted();
  };
  const clearRest = async (reconcile: Reconcile) => {
    while (!reconcile.clearRest()) if (breather.isDue) await breathe();
  };
  const takeEach = async (run: Iterable<Uint8Array>, reconcile: Reconcile) => {
    for (const key of run) {
      while (!reconcile.clearBefore(key)) if (breather.isDue) await breathe();
      reconcile.take(key);
    }
  };
  const take = async (page: KeyPage, reconcile: Reconcile, total: number | null) => {
    for (const run of page.runs()) {
      if (!reconcile.takeAtOnce(run)) await takeEach(run, reconcile);
      loaded += run.count;
      if (!breather.isDue) continue;
      progress({ loaded, total, revision: page.revision });
      await breathe();
    }
    progress({ loaded, total, revision: page.revision });
    keys.tell();
  };

  for await (const { at, range, pages } of inTurn(source, ranges, () => ({ revision, loaded }), signal)) {
    await clearRest(new Reconcile(keys, gapBefore(ranges[at - 1], range)));
    const reconcile = new Reconcile(keys, range);
    for await (const page of pages) {
      signal.throwIfAborted();
      revision ??= page.revision;
      await take(
        page,
        reconcile,
        at === ranges.length - 1 && page.count !== null ? loaded + page.count : null,
      );
    }
    await clearRest(reconcile);
  }
  const end = endOf(ranges.at(-1) ?? nothing);
  if (end) await clearRest(new Reconcile(keys, { key: end, rangeEnd: allKeys.rangeEnd }));
  keys.tell();
  return revision ?? 0n;
}

/** The range of no keys. */
const nothing: KeyRange = { key: Uint8Array.of(0), rangeEnd: Uint8Array.of(0, 0) };

/** The gap between two ranges, or before the first. */
function gapBefore(last: KeyRange | undefined, next: KeyRange): KeyRange {
  const key = (last && endOf(last)) ?? allKeys.key;
  return Buffer.compare(key, next.key) < 0 ? { key, rangeEnd: next.key } : nothing;
}

/**
 * Each range with its pages. After a small range the next few are asked for early, or a role with many ranges would cost two round trips
 * for each. `soFar` tells the revision, and how many keys were taken.
 */
async function* inTurn(
  source: KeySource,
  ranges: readonly KeyRange[],
  soFar: () => { readonly revision: bigint | null; readonly loaded: number },
  signal: AbortSignal,
) {
  const asked = new Map<KeyRange, Ahead<KeyPage>>();
  const pagesOf = (range: KeyRange) => {
    const pages =
      asked.get(range) ?? ahead((asking) => source.pages(range, soFar().revision, asking), signal);
    asked.set(range, pages);
    return pages;
  };
  try {
    for (const [at, range] of ranges.entries()) {
      const [pages, before] = [pagesOf(range), soFar().loaded];
      yield { at, range, pages };
      asked.delete(range);
      await pages.close();
      const { revision, loaded } = soFar();
      if (revision !== null && loaded - before <= SMALL_RANGE)
        ranges.slice(at + 1, at + 1 + RANGES_AHEAD).forEach(pagesOf);
    }
  } finally {
    await Promise.all([...asked.values()].map((pages) => pages.close()));
  }
}

interface Ahead<T> extends AsyncIterable<T> {
  close(): Promise<void>;
}

/** The same items, but requests two ahead, from now on: a small page arrives long before a large one is processed. */
function ahead<T>(open: (signal: AbortSignal) => AsyncIterable<T>, signal: AbortSignal): Ahead<T> {
  const asking = linkedAbort(signal);
  const iterator = open(asking.signal)[Symbol.asyncIterator]();
  const request = () => {
    const item = iterator.next();
    // A rejection is handled when it is awaited.
    item.catch(() => undefined);
    return item;
  };
  let [next, later] = [request(), request()];
  return {
    async *[Symbol.asyncIterator]() {
      for (;;) {
        const result = await next;
        if (result.done === true) return;
        [next, later] = [later, request()];
        yield result.value;
      }
    },
    async close() {
      // An iterator ends only after the items that were requested, which can take minutes.
      asking.abort();
      await asking.dispose();
      await iterator.return?.();
    },
  };
}
