import type { KeyRange } from '@shared/contract/keys';
import { endOf, nextKey } from '@shared/key-ranges';
import type { EtcdClient } from '../client/client';
import { type RawPage, rawPage, rawRange } from './raw-range';
import { Failure, isFailure } from '../../base/failure';
import { type KeyRun, keysIn } from '../../base/bytes/key-run';
import { MalformedMessage } from '../fields';
import { linkedAbort } from '../signals';
import { PageEnds } from './page-ends';
import { databaseBytes, maxNames } from './page-limit';
import { rangeStream } from './range-stream';
import { isOverLimit } from './value-pages';

/** Some keys of a listing, in etcd's byte order. */
export interface KeyPage {
  /** The revision of the whole listing. */
  readonly revision: bigint;
  /** Keys of the range from the first of this page on; null while they are not counted. */
  readonly count: number | null;
  /** Its keys; each run is valid until the next. */
  runs(): Iterable<KeyRun>;
}

/**
 * Keys in the first page, which should be shown soon, and in all others. Smaller pages cost the server more (see `PageEnds`);
 * larger ones block the event loop while they are put together, and the last one is indexed while the server is idle.
 */
const FIRST_PAGE = 1000;
const PAGE = 150_000;
/** The most pages that are requested ahead. */
const MAX_WAITING = 2;
/**
 * A page that is too large for what is accepted, or for the time limit, is requested again with its limit divided by
 * this.
 */
const FEWER = 8;
/** Keys in the smallest page. As many fit into an answer even at 1.5 MiB each, which is etcd's default limit. */
const MIN_PAGE = FIRST_PAGE / FEWER;
/** The time limit for one page, in milliseconds. */
const PAGE_DEADLINE_MS = 60_000;
/** A page that takes this long comes over a slow link; further ones are to take about `PACE_MS`. Milliseconds. */
const SLOW_MS = 3000;
const PACE_MS = 20_000;

const FEW = { keys: 32, bytes: 16 * 1024 };

/** A stream that takes longer has its keys counted, so that it can show its progress. Milliseconds. */
const COUNT_AFTER_MS = 2000;

/**
 * The keys of a range, without their values, at one revision: the present one when that is null. They come by RangeStream where
 * the server has it. Pages of up to `pageKeys` bring the rest, or confirm that there is none.
 */
export async function* keyPages(
  client: EtcdClient,
  range: KeyRange,
  revision: bigint | null,
  signal: AbortSignal,
  pageKeys = PAGE,
): AsyncGenerator<KeyPage, void, void> {
  const rest: Rest = { ...range, revision: revision ?? client.pinnedRevision ?? 0n, count: Infinity };
  const size = databaseBytes(client, signal);
  // A stream tells its revision only at its end, which is too late when it breaks.
  rest.revision ||= (
    await onePage(client, { ...rest, rangeEnd: new Uint8Array() }, FIRST_PAGE, signal)
  ).page.revision;
  const take = takerOf(client, rest);
  for await (const { page, count } of streamed(client, { ...rest }, signal)) yield take(page, count);
  // A range of one key has no rest.
  if (rest.key !== range.key && !endsBefore(rest.key, range)) return;
  const bytes = await size;
  let max = pageKeys;
  const firstLimit = Math.min(FIRST_PAGE, maxNames({ bytes, keys: 0 }));
  const first = await onePage(client, rest, firstLimit, signal).catch((error: unknown) => {
    if (isSmallestPage(firstLimit) || !isTooLarge(error)) throw error;
    max = Math.min(max, MIN_PAGE);
    return onePage(client, rest, max, signal);
  });
  rest.count = first.page.count;
  max = Math.min(max, maxNames({ bytes, keys: rest.count }));
  yield take(first.page, rest.count);
  for await (const page of paged(client, rest, { first, max }, signal)) yield take(page, rest.count);
}

/** All keys of a small range at a revision, in one round trip; null when it has more than 32 keys or 16 KiB. */
export async function fewKeys(
  client: EtcdClient,
  range: KeyRange,
  revision: bigint,
  signal: AbortSignal,
): Promise<KeyPage | null> {
  const rest: Rest = { ...range, revision, count: Infinity };
  const take = takerOf(client, rest);
  try {
    const { page } = await onePage(client, rest, FEW.keys, signal, FEW.bytes);
    return page.more ? null : take(page, page.count);
  } catch (error) {
    if (isTooLarge(error) || isOverLimit(error)) return null;
    throw error;
  }
}

/** Returns a function that takes a page and moves `rest` past it. Call this before the first page is asked for. */
function takerOf(client: EtcdClient, rest: Rest) {
  const asked = client.lineage.ask();
  function* runsOf(page: RawPage) {
    const newest = yield* page.runs((error) => unreadable(error, client));
    if (newest) client.lineage.saw(asked, newest);
  }
  return (page: RawPage, count: number | null): KeyPage => {
    rest.count -= page.length;
    if (page.lastKey) rest.key = nextKey(page.lastKey);
    return { revision: rest.revision, count, runs: () => runsOf(page) };
  };
}

/** What a listing still has to read; it shrinks with each page. At one revision the count is fixed. */
interface Rest extends KeyRange {
  revision: bigint;
  count: number;
}

/**
 * Reads as far as RangeStream gets. When the stream fails or is slow, paging continues from there: pages they try other
 * members, and report a failure that lasts. A short stream is not counted, because etcd walks all keys for that.
 */
async function* streamed(
  client: EtcdClient,
  range: Readonly<Rest>,
  signal: AbortSignal,
): AsyncGenerator<{ page: RawPage; count: number | null }> {
  const counting = linkedAbort(signal);
  let [total, taken] = [0, 0];
  const timer = setTimeout(() => {
    onePage(client, range, 1, counting.signal).then(
      ({ page }) => (total = page.count),
      () => undefined,
    );
  }, COUNT_AFTER_MS);
  try {
    for await (const page of rangeStream(client, range, { signal, deadlineMs: PAGE_DEADLINE_MS })) {
      yield { page, count: total >= taken + page.length ? total - taken : null };
      taken += page.length;
    }
  } catch (error) {
    if (!isFailure(error) && !(error instanceof MalformedMessage)) throw error;
  } finally {
    clearTimeout(timer);
    counting.abort();
    await counting.dispose();
  }
}

/** A page that has arrived, and how long that took. Milliseconds. */
interface Answer {
  readonly page: RawPage;
  readonly tookMs: number;
}

/** A page that was asked for. */
interface Asked extends KeyRange {
  readonly limit: number;
  readonly answer: Promise<Answer>;
}

/**
 * The pages after the `first`. A page with a guessed end tells where the next one begins, so both are asked for together
 * while pages come quickly. When the guess was too wide, the second one waits until the keys before it are read.
 */
async function* paged(
  client: EtcdClient,
  rest: Readonly<Rest>,
  { first, max }: { first: Answer; max: number },
  signal: AbortSignal,
): AsyncGenerator<RawPage> {
  const asking = linkedAbort(signal);
  /** The pages after the present one, in order. */
  const later: Asked[] = [];
  // The first page had all keys counted, which is what a page without a guess costs.
  const ends = new PageEnds(first.tookMs);
  let [from, limit, isQuick] = [rest.key, Math.min(FIRST_PAGE, max), false];

  const learn = ({ page, tookMs }: Answer) => {
    if (page.length >= FIRST_PAGE) limit = Math.min(nextLimit(page.length, tookMs), max);
    isQuick = tookMs < SLOW_MS;
    if (page.more) {
      const [key = rest.key] = keysIn(page.runs((error) => unreadable(error, client)));
      ends.startAfter(key, rest.key, limit);
    } else ends.brought(page.length, tookMs);
  };
  const pageFrom = (key: Uint8Array): Asked => {
    const waiting = later[0]?.key === key && later.shift();
    if (waiting) return waiting;
    const gap = { key, rangeEnd: later[0]?.key ?? rest.rangeEnd };
    const guess = rest.count > limit ? ends.next() : undefined;
    const fits = guess && Buffer.compare(key, guess) < 0 && endsBefore(guess, gap);
    const range = { key, rangeEnd: fits ? guess : gap.rangeEnd };
    const answer = onePage(client, { ...rest, ...range }, limit, asking.signal);
    // A failure is handled when it is that page's turn.
    answer.catch(() => undefined);
    return { ...range, limit, answer };
  };

  try {
    learn(first);
    while (rest.count > 0) {
      const asked = pageFrom(from);
      const isLast = asked.rangeEnd === rest.rangeEnd;
      if (isQuick && !isLast && later.length < MAX_WAITING) later.unshift(pageFrom(asked.rangeEnd));
      const answer = await asked.answer.catch((error: unknown) => {
        if (isSmallestPage(asked.limit) || !isTooLarge(error)) throw error;
      });
      if (!answer) {
        limit = max = Math.min(max, fewerThan(asked.limit));
        isQuick = false;
        continue;
      }
      const { page } = answer;
      if (page.count > rest.count) throw unreadable(new MalformedMessage('count'), client);
      if (page.length > 0) yield page;
      if (isLast && !page.more && rest.count > 0) throw unreadable(new MalformedMessage('count'), client);
      learn(answer);
      from = page.more ? rest.key : asked.rangeEnd;
    }
  } finally {
    asking.abort();
    await asking.dispose();
    await Promise.allSettled(later.map(({ answer }) => answer));
  }
}

function endsBefore(end: Uint8Array, range: KeyRange): boolean {
  const last = endOf(range);
  return last === null || Buffer.compare(end, last) < 0;
}

/** How many keys to ask for after a page of `limit` keys that took this long. */
export function nextLimit(limit: number, tookMs: number): number {
  if (tookMs < SLOW_MS) return PAGE;
  return Math.min(Math.max(Math.round((limit * PACE_MS) / tookMs), FIRST_PAGE), PAGE);
}

/** Whether a page is as small as pages get. Such a page gets more time as long as its data keeps arriving. */
export function isSmallestPage(limit: number): boolean {
  return limit <= MIN_PAGE;
}

/** How many keys to ask for after a page of `limit` keys was too large. */
export function fewerThan(limit: number): number {
  return Math.max(MIN_PAGE, Math.floor(limit / FEWER));
}

async function onePage(
  client: EtcdClient,
  { key, rangeEnd, revision }: Rest,
  limit: number,
  signal: AbortSignal,
  maxBytes?: number,
): Promise<Answer> {
  const startedAt = performance.now();
  const request = { key, rangeEnd, revision, limit: BigInt(limit), keysOnly: true };
  try {
    const options = {
      signal,
      maxBytes,
      deadlineMs: PAGE_DEADLINE_MS,
      extendsDeadline: isSmallestPage(limit),
    };
    const answer = await client.call(rawRange, request, options);
    const page = rawPage(answer, key);
    return { page, tookMs: performance.now() - startedAt };
  } catch (error) {
    throw error instanceof MalformedMessage ? unreadable(error, client) : error;
  }
}

/** Names all endpoints, because the one that answered is no longer known. */
export function unreadable({ damage }: MalformedMessage, { endpoints }: EtcdClient): Failure {
  const endpoint = endpoints.join(', ');
  return new Failure('ANSWER_UNREADABLE', { endpoint, action: 'Range', reason: { kind: damage } });
}

/** Whether a page of fewer keys may succeed. */
export function isTooLarge(error: unknown): boolean {
  return isFailure(error) && (error.code === 'ANSWER_TOO_LARGE' || error.code === 'DEADLINE_EXCEEDED');
}
