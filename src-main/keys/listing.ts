import type { KeyRange } from '@shared/contract/keys';
import { endOf } from '@shared/key-ranges';
import type { LiveKeys } from './index/live-keys';
import { linkedAbort } from '../etcd/signals';
import { Reconcile } from './reconcile';
import { EventLoopYielder } from '../base/scheduling/slices';
import type { KeyPage } from '../etcd/calls/key-pages';
import { allKeys, type KeyspaceSource } from './source/source';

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

/**
 * Makes `keys` match the cluster's keys in these ranges (merged, in order), all at one revision, which it returns.
 * Never blocks the event loop for longer than a slice. Fetches the next page while it processes one. When it fails
 * or is aborted, keeps what it has so far, for the next listing to correct.
 */
export async function list(
  keys: LiveKeys,
  source: KeyspaceSource,
  ranges: readonly KeyRange[],
  { signal, progress }: ListingOptions,
): Promise<bigint> {
  const yielder = new EventLoopYielder();
  let revision: bigint | null = null;
  let loaded = 0;

  const yieldNow = async () => {
    keys.tell();
    await yielder.yieldNow(signal);
  };
  const clearRest = async (reconcile: Reconcile) => {
    while (!reconcile.clearRest()) if (yielder.isDue) await yieldNow();
  };
  const takeEach = async (run: Iterable<Uint8Array>, reconcile: Reconcile) => {
    for (const key of run) {
      while (!reconcile.clearBefore(key)) if (yielder.isDue) await yieldNow();
      reconcile.take(key);
    }
  };
  const take = async (page: KeyPage, reconcile: Reconcile, total: number | null) => {
    for (const run of page.runs()) {
      if (!reconcile.takeAtOnce(run)) await takeEach(run, reconcile);
      loaded += run.count;
      if (!yielder.isDue) continue;
      progress({ loaded, total, revision: page.revision });
      await yieldNow();
    }
    progress({ loaded, total, revision: page.revision });
    keys.tell();
  };

  const pagesOf = pagesInTurn(source, ranges, signal);
  for (const [at, range] of ranges.entries()) {
    await clearRest(new Reconcile(keys, gapBefore(ranges[at - 1], range)));
    const reconcile = new Reconcile(keys, range);
    for await (const page of pagesOf(range, revision)) {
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

/** How many ranges are read at a time. */
const AT_ONCE = 8;

/**
 * The result gives the pages of each range, and must be called in their order. Once the revision is known, it asks for the small ranges
 * together: a role with many of them would cost two round trips for each. Large ones wait for their turn, so that they do not share a narrow link.
 */
function pagesInTurn(source: KeyspaceSource, ranges: readonly KeyRange[], signal: AbortSignal) {
  let small: (KeyPage | null)[] = [];
  return async function* (range: KeyRange, revision: bigint | null): AsyncGenerator<KeyPage, void, void> {
    if (revision !== null && small.length === 0) {
      const at = ranges.indexOf(range);
      small = await Promise.all(
        ranges.slice(at, at + AT_ONCE).map((each) => source.few(each, revision, signal)),
      );
    }
    const whole = small.shift();
    if (whole) yield whole;
    else yield* ahead((asking) => source.pages(range, revision, asking), signal);
  };
}

/** The range of no keys. */
const nothing: KeyRange = { key: Uint8Array.of(0), rangeEnd: Uint8Array.of(0, 0) };

/** The gap between two ranges, or before the first. */
function gapBefore(last: KeyRange | undefined, next: KeyRange): KeyRange {
  const key = (last && endOf(last)) ?? allKeys.key;
  return Buffer.compare(key, next.key) < 0 ? { key, rangeEnd: next.key } : nothing;
}

/** The same items, but requests two ahead: a small page arrives long before a large one is processed. */
async function* ahead<T>(
  open: (signal: AbortSignal) => AsyncIterable<T>,
  signal: AbortSignal,
): AsyncGenerator<T, void, void> {
  const asking = linkedAbort(signal);
  const iterator = open(asking.signal)[Symbol.asyncIterator]();
  const request = () => {
    const item = iterator.next();
    // A rejection is handled when it is awaited.
    item.catch(() => undefined);
    return item;
  };
  let [next, later] = [request(), request()];
  try {
    for (;;) {
      const result = await next;
      if (result.done === true) return;
      [next, later] = [later, request()];
      yield result.value;
    }
  } finally {
    // An iterator ends only after the items that were requested, which can take minutes.
    asking.abort();
    await asking.dispose();
    await iterator.return?.();
  }
}
