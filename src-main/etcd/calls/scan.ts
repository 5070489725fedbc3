import type { KeyRange } from '@shared/contract/keys';
import { endOf, nextKey } from '@shared/key-ranges';
import { Failure, isFailure } from '../../base/failure';
import { isTooLarge } from './key-pages';
import { ALL_KEYS } from './kv';
import { pageLimiter, SAFE_KEYS } from './page-limit';
import { isOverLimit, keysFor, roomAfter } from './value-pages';
import type { KeyValue } from '../gen/mvcc_pb';
import type { EtcdClient } from '../client/client';
import type { ExpectedCluster } from '../expected-cluster';
import { pageRange } from './raw-range';
import { ScanEnds } from './scan-ends';

/** Some keys of a scan, in etcd's byte order. */
export interface ScanPage {
  /** The revision of the whole scan. */
  readonly revision: bigint;
  /** May be empty. Bytes are views on the answer: copy what you keep. */
  readonly kvs: readonly KeyValue[];
}

export interface ScanOptions {
  readonly signal: AbortSignal;
  /** The newest when omitted. */
  readonly revision?: bigint;
  /**
   * The known keys, which tell where a page should end, because etcd walks the whole range of a request whatever its limit.
   * They may be incomplete or out of date. Without them the ends are guessed.
   */
  readonly index?: { readonly size: number; rank(key: Uint8Array): number; at(ordinal: number): Uint8Array };
  /** How many keys the ranges have at `revision`. Without it, the scan takes at most `MAX_UNKNOWN` keys more than the index has. */
  readonly count?: number;
  /** How many keys the whole cluster has at least, which may allow larger pages; see `page-limit.ts`. */
  readonly inCluster?: number;
  /** The most keys of a page; 1,000 when omitted. */
  readonly pageKeys?: number;
  /** The history in which `revision` was read; that of the first page when omitted. */
  readonly expected?: ExpectedCluster;
  /** Leaves out the values, and on etcd 3.7 the leases. */
  readonly keysOnly?: boolean;
}

/** How many keys a page asks for, and how many bytes they should take. */
const FIRST_SIZE = { limit: SAFE_KEYS, room: 256 * 1024 };
/** A page of several keys is refused when it is this many times larger than planned. */
const MAX_OVER = 4;
const MAX_KEYS = 1000;
/** Room for an index that is behind. */
const MAX_UNKNOWN = 100_000;
const PAGE_DEADLINE_MS = 30_000;

/**
 * Reads the keys of ranges (merged, in order) with their values and leases, all at one revision. Holds one page at a
 * time, and asks for the next when the caller does. PERMISSION_DENIED; SCAN_COMPACTED, also between two pages;
 * ANSWER_UNREADABLE when a server sends more keys than it has counted or listed; OTHER_CLUSTER when another cluster or history sends a page.
 */
export async function* scan(
  client: EtcdClient,
  ranges: readonly KeyRange[],
  options: ScanOptions,
): AsyncGenerator<ScanPage, void, void> {
  const { signal, index, count, inCluster = 0, pageKeys = MAX_KEYS, keysOnly = false } = options;
  let { revision = 0n, expected } = options;
  let { limit, room } = FIRST_SIZE;
  const affordable = pageLimiter(client, keysOnly, signal);
  let [read, known] = [0, index?.size ?? 0];
  for (const whole of ranges) {
    const end = endOf(whole);
    const ends = new ScanEnds();
    let key: Uint8Array | null = whole.key.length > 0 ? whole.key : ALL_KEYS;
    while (key) {
      signal.throwIfAborted();
      const stop: Uint8Array | null = before(end, index ? index.at(index.rank(key) + limit) : ends.next);
      const rangeEnd = whole.rangeEnd.length === 0 ? whole.rangeEnd : (stop ?? end ?? ALL_KEYS);
      const askedAt = performance.now();
      const page = await onePage(
        client,
        { key, rangeEnd, revision, limit: BigInt(limit), keysOnly },
        room,
        signal,
      );
      if (!page) {
        limit = 1;
        continue;
      }
      expected ??= client.lineage.present;
      if (client.lineage.hasLeft(expected))
        throw new Failure('OTHER_CLUSTER', { endpoint: client.endpoints.join(', '), action: 'Range' });
      read += page.kvs.length;
      // Keys that are deleted meanwhile leave the index, but not the scan.
      known = Math.max(known, index?.size ?? 0);
      if (read > (count ?? known + MAX_UNKNOWN)) throw miscounted(client);
      revision ||= page.header?.revision ?? 0n;
      const last: KeyValue | undefined = page.kvs.at(-1);
      key = page.more && last ? nextKey(last.key) : stop;
      ends.learn(page, limit);
      if (last) ({ limit, room } = sizeAfter(page.kvs, limit, performance.now() - askedAt));
      yield { revision, kvs: page.kvs };
      if (last && (key || whole !== ranges.at(-1)))
        limit = await affordable(Math.min(limit, pageKeys), page.kvs, Math.max(known, count ?? 0, inCluster));
    }
  }
}

function miscounted({ endpoints }: EtcdClient): Failure {
  const endpoint = endpoints.join(', ');
  return new Failure('ANSWER_UNREADABLE', { endpoint, action: 'Range', reason: { kind: 'count' } });
}

/** `key`, if it is a key before `end`. */
function before(end: Uint8Array | null, key: Uint8Array | undefined): Uint8Array | null {
  return key?.length && (end === null || Buffer.compare(key, end) < 0) ? key : null;
}

function sizeAfter(kvs: readonly KeyValue[], limit: number, tookMs: number): typeof FIRST_SIZE {
  const bytes = kvs.reduce((sum, { key, value }) => sum + key.length + value.length, 0);
  const room = roomAfter(bytes, tookMs);
  return { room, limit: keysFor(room, limit, { keys: kvs.length, bytes }) };
}

/** null when the page is too large, and a page of fewer keys may fit. */
async function onePage(
  client: EtcdClient,
  request: KeyRange & { readonly revision: bigint; readonly limit: bigint; readonly keysOnly: boolean },
  room: number,
  signal: AbortSignal,
) {
  try {
    // A page of one key cannot be made smaller. A small page that still arrives is faster to finish than to ask for again.
    const bounds =
      request.limit === 1n
        ? { extendsDeadline: true }
        : { extendsDeadline: room <= FIRST_SIZE.room, maxBytes: MAX_OVER * room };
    return await client.call(pageRange, request, { signal, deadlineMs: PAGE_DEADLINE_MS, ...bounds });
  } catch (error) {
    if (isFailure(error) && error.code === 'REVISION_COMPACTED')
      throw new Failure('SCAN_COMPACTED', {}, { cause: error });
    if (request.limit > 1n && (isTooLarge(error) || isOverLimit(error))) return null;
    throw error;
  }
}
