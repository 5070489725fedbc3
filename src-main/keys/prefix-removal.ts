import type { Counted, KeyFolder, KeyRange, PrefixRemovalScope } from '@shared/contract/keys';
import { nextKey } from '@shared/key-ranges';
import { Failure } from '../base/failure';
import { MalformedMessage } from '../etcd/fields';
import type { RangeResponse } from '../etcd/gen/kv_pb';
import { expectedClusterOf } from '../etcd/expected-cluster';
import { fewerThan, isSmallestPage, isTooLarge, nextLimit, unreadable } from '../etcd/calls/key-pages';
import { type Compare, deleteOperation, range, unchangedSince } from '../etcd/calls/kv';
import { checkedSince } from '../etcd/calls/went-back';
import { checkHistory } from '../etcd/watch/watch-start';
import { namingKey } from './contents/too-large';
import { checkCount, countPrefix, createdUpTo, PREFIX_DEADLINE_MS } from './edits';
import { rangesOf } from './folder';
import { deletedBy, type KeyWriter } from './key-writer';

/**
 * Keys deleted in one transaction. Each member applies one at a time, and everybody waits meanwhile: 300,000 keys at once
 * took 6.5 s, 1,000 take about 20 ms. The guard also makes the server read their values.
 */
const BATCH = 1000;
/**
 * The most keys that are listed at once. The first page and pages over a narrow link are smaller. The server walks all keys that are
 * left for each page, so small pages of a large folder cost more.
 */
const PAGE = 20_000;
/**
 * Pages allowed on top of two per confirmed key, which is the most that halving needs. They leave room for millions of newer keys.
 */
const SPARE_PAGES = 1000;

export interface PrefixRemoval extends KeyFolder {
  /** The result of `countPrefix` that the user confirmed. */
  readonly confirmed: Counted;
  readonly scope: PrefixRemovalScope;
}

/** How a removal tells how far it is, and hears that it should end. */
export interface RemovalReport {
  readonly signal: AbortSignal;
  /** How many keys have been deleted so far; called at first with 0, then after each batch. */
  readonly deleted: (count: number) => void;
}

/**
 * Deletes the keys of a folder in batches, one transaction each. With scope `existing`, etcd checks in each
 * transaction that no key in it was created after the confirmed revision; newer keys are kept. With `all`, each batch
 * deletes what is there at that moment. Returns how many keys it deleted, and how many are in the folder afterwards. Starts
 * with `checkCount`, and fails as that does. Later it fails with OTHER_CLUSTER or WENT_BACK, before the next batch, when the cluster
 * was replaced, and with ANSWER_UNREADABLE when its keys never end.
 *
 * After the signal it ends before the next batch: a batch that was sent is waited for, so that the count stays right.
 */
export async function removeInBatches(
  writer: KeyWriter,
  { confirmed, scope, ...folder }: PrefixRemoval,
  { signal, deleted }: RemovalReport,
): Promise<{ readonly deleted: number; readonly left: number }> {
  const { client } = writer;
  const upTo = scope === 'existing' ? BigInt(confirmed.revision) : null;
  const ofCluster = expectedClusterOf(confirmed);
  let reached = BigInt(confirmed.revision);
  /** A key of the last batch. When it is there again, somebody has put it, or the cluster was restored. */
  let gone: Uint8Array | null = null;
  let count = 0;
  let pagesLeft = 2 * confirmed.count + SPARE_PAGES;
  let maxKeys = PAGE;
  deleted(count);

  /** A deleted key that is back and older than its deletion shows a restore, even one that compacted the landmarks. */
  async function checkReturned(key: Uint8Array): Promise<void> {
    const asked = client.lineage.ask();
    const { kvs, header } = await range(client, { key, keysOnly: true }, { signal, ...ofCluster });
    if (header && kvs.some(({ modRevision }) => modRevision < reached))
      client.lineage.lacks(asked, { modRevision: reached }, header);
  }

  /** Deletes one span; false when a newer key is in it, and nothing was deleted. */
  async function remove(span: KeyRange): Promise<boolean> {
    if (signal.aborted) throw new Failure('CANCELLED', { action: 'removePrefix' });
    const options = { deadlineMs: PREFIX_DEADLINE_MS, unsent: signal, ...ofCluster };
    const compare: Compare[] = upTo === null ? [] : [createdUpTo(span, upTo)];
    if (gone) compare.push(unchangedSince(gone, 0n));
    const since = { key: span.key, revision: reached };
    const asked = client.lineage.ask();
    const { answer } = await checkedSince(client, since, options)
      .then((checked) => writer.commit({ compare, success: [deleteOperation(span)] }, checked))
      .catch((error: unknown) => {
        throw namingKey(error, span.rangeEnd.length > span.key.length ? span.rangeEnd : span.key);
      });
    if (!answer.succeeded && gone) {
      await checkReturned(gone);
      gone = null;
      await checkHistory(client, signal);
      return remove(span);
    }
    reached = answer.header?.revision ?? reached;
    if (!answer.succeeded) return false;
    gone = span.key;
    client.lineage.saw(asked, { kind: 'delete', key: span.key, modRevision: reached });
    count += deletedBy(answer);
    deleted(count);
    return true;
  }

  /** Halves the batches where newer keys keep appearing; what fails alone is newer itself. So it always ends. */
  async function removeWithin(whole: KeyRange, batch: number): Promise<void> {
    let { key } = whole;
    for (let limit = Math.min(BATCH, maxKeys); ;) {
      if (pagesLeft-- === 0) throw unreadable(new MalformedMessage('more'), client);
      const request = { key, rangeEnd: whole.rangeEnd, keysOnly: true, limit: BigInt(limit) };
      const askedAt = performance.now();
      const page = await range(client, request, {
        deadlineMs: PREFIX_DEADLINE_MS,
        extendsDeadline: isSmallestPage(limit),
        signal,
        ...ofCluster,
      }).catch((error: unknown) => {
        if (isSmallestPage(limit) || !isTooLarge(error)) throw error;
      });
      if (!page) {
        limit = maxKeys = fewerThan(limit);
        continue;
      }
      limit = Math.min(nextLimit(limit, performance.now() - askedAt), maxKeys);
      // A read is repeated when its connection breaks, so another history may have sent this page.
      await checkHistory(client, signal);
      const spans = upTo === null ? allSpans(page, whole, batch) : spansUpTo(page, upTo, batch);
      for (const span of spans)
        if (!(await remove(span)) && batch > 1) await removeWithin(span, Math.ceil(batch / 2));
      const last = page.kvs.at(-1);
      if (!page.more || !last) return;
      key = nextKey(last.key);
    }
  }

  await client.held.holdJob('removePrefix', signal);
  await checkCount(client, folder, confirmed, signal);
  for (const keys of rangesOf(folder)) await removeWithin(keys, BATCH);
  const { count: left } = await countPrefix(client, folder, { signal });
  return { deleted: count, left };
}

/** The page in spans of at most `batch` keys, without the newer keys between them. */
function spansUpTo({ kvs }: RangeResponse, revision: bigint, batch: number): readonly KeyRange[] {
  const spans: KeyRange[] = [];
  let first: Uint8Array | null = null;
  let length = 0;
  kvs.forEach(({ key, createRevision }, at) => {
    if (createRevision > revision) return;
    first ??= key;
    length++;
    const next = kvs[at + 1];
    if (length < batch && next && next.createRevision <= revision) return;
    spans.push({ key: first, rangeEnd: nextKey(key) });
    first = null;
    length = 0;
  });
  return spans;
}

/** The page in spans that leave no room between them, so that they also have keys that were created since. */
function allSpans({ kvs, more }: RangeResponse, whole: KeyRange, batch: number): readonly KeyRange[] {
  const starts = kvs.filter((_, at) => at % batch === 0).map(({ key }) => key);
  const last = kvs.at(-1);
  const end = more && last ? nextKey(last.key) : whole.rangeEnd;
  return starts.map((key, at) => ({ key, rangeEnd: starts[at + 1] ?? end }));
}
