import type { KeyRange } from '@shared/contract/keys';
import { nextKey } from '@shared/key-ranges';
import type { KeyValue } from '../gen/mvcc_pb';
import type { CallOptions } from '../client/call-options';
import type { EtcdClient } from '../client/client';
import { isTooLarge } from './key-pages';
import { range } from './kv';
import { pageLimiter } from './page-limit';
import { isOverLimit, keysFor } from './value-pages';

export type SmallRange = KeyRange & { readonly revision?: bigint; readonly keysOnly?: boolean };

export interface RangeBounds {
  readonly keys: number;
  /** Of all keys and values. */
  readonly bytes: number;
  /** Keys in the first page, and the most in any page. */
  readonly pages: { readonly first: number; readonly max: number };
}

/** An upper bound for the metadata of one key in an answer, and for the answer's header. Bytes. */
const FRAMING = 100;

/**
 * Reads all keys of a range with their values, at one revision: the newest, or `revision`. Null as soon as they are beyond
 * `bounds`. The bytes are views on the answers: copy what you keep. Fails as `range` does.
 */
export async function readSmallRange(
  client: EtcdClient,
  of: SmallRange,
  bounds: RangeBounds,
  options?: CallOptions,
) {
  const all: KeyValue[] = [];
  const affordable = pageLimiter(client, of.keysOnly ?? false, options?.signal);
  let { key, revision = 0n } = of;
  for (let bytes = 0, limit = bounds.pages.first; ;) {
    const request = { ...of, key, revision, limit: BigInt(limit) };
    const maxBytes = bounds.bytes - bytes + (limit + 1) * FRAMING;
    const page = await range(client, request, { ...options, maxBytes }).catch((error: unknown) => {
      if (isOverLimit(error)) return 'beyond';
      if (request.limit === 1n || !isTooLarge(error)) throw error;
      return 'late';
    });
    if (page === 'beyond') return null;
    if (page === 'late') {
      limit = 1;
      continue;
    }
    const { kvs, header, count, more } = page;
    bytes = kvs.reduce((sum, kv) => sum + kv.key.length + kv.value.length, bytes);
    if (bytes > bounds.bytes || all.length + Math.max(kvs.length, Number(count)) > bounds.keys) return null;
    all.push(...kvs);
    revision ||= header?.revision ?? 0n;
    const last = kvs.at(-1);
    if (!more || !last) return { kvs: all, bytes, revision, header };
    key = nextKey(last.key);
    limit = Math.min(keysFor(bounds.bytes - bytes, limit, { keys: all.length, bytes }), bounds.pages.max);
    limit = await affordable(limit, kvs, all.length - kvs.length + Number(count));
  }
}
