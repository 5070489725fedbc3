import { nextKey } from '@shared/key-ranges';
import { range } from '../etcd/calls/kv';
import { pageLimiter, SAFE_KEYS } from '../etcd/calls/page-limit';
import { keysFor } from '../etcd/calls/value-pages';
import type { CallOptions } from '../etcd/client/call-options';
import type { EtcdClient } from '../etcd/client/client';
import type { KeyValue } from '../etcd/gen/mvcc_pb';
import type { rangeRequest } from './request';

/** etcd walks the whole range for every page, so a read ends after this many. */
const MAX_PAGES = 8;

/** The first keys of a range. */
interface FirstKeys {
  readonly kvs: readonly KeyValue[];
  /** Of the whole range. */
  readonly count: number;
  readonly more: boolean;
}

/**
 * Reads a range in the order of its keys, at one revision, in pages that the server can afford. Ends at the request's limit, after
 * about `maxBytes`, or after a few pages. `revision` is the store's at the first page.
 */
export async function firstKeys(
  client: EtcdClient,
  request: ReturnType<typeof rangeRequest>,
  maxBytes: number,
  options: CallOptions,
): Promise<FirstKeys & { readonly revision: bigint }> {
  const wanted = Number(request.limit);
  const affordable = pageLimiter(client, request.keysOnly, options.signal);
  let limit = Math.min(wanted, SAFE_KEYS);
  let page = await range(client, { ...request, limit: BigInt(limit) }, options);
  const [kvs, count, revision] = [[...page.kvs], Number(page.count), page.header?.revision ?? 0n];
  for (let pages = 1; pages < MAX_PAGES && page.more && kvs.length < wanted; pages++) {
    const bytes = kvs.reduce((sum, { key, value }) => sum + key.length + value.length, 0);
    const last = kvs.at(-1);
    if (!last || bytes >= maxBytes) break;
    const fitting = keysFor(maxBytes - bytes, limit, { keys: kvs.length, bytes });
    limit = await affordable(Math.min(fitting, wanted - kvs.length), page.kvs, count);
    const next = { key: nextKey(last.key), revision: request.revision || revision, limit: BigInt(limit) };
    page = await range(client, { ...request, ...next }, options);
    kvs.push(...page.kvs);
  }
  return { kvs, count, more: page.more, revision };
}
