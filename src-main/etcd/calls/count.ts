import type { KeyRange } from '@shared/contract/keys';
import type { EtcdClient } from '../client/client';
import { range } from './kv';
import { readEach } from './value-pages';

export interface ReadAt {
  readonly client: EtcdClient;
  /** 0 for the newest. */
  readonly revision: bigint;
  readonly signal: AbortSignal;
}

/** etcd walks all keys of a range to count them. Milliseconds. */
const COUNT_DEADLINE_MS = 60_000;

/** How many keys the ranges have, and at which revision. */
export async function countIn(ranges: readonly KeyRange[], { client, revision, signal }: ReadAt) {
  // The first call is made alone, so it fixes the revision for the others.
  const counts = await readEach(ranges, async (keys) => {
    const request = { ...keys, revision, countOnly: true };
    const { count, header } = await range(client, request, { signal, deadlineMs: COUNT_DEADLINE_MS });
    revision ||= header?.revision ?? 0n;
    return { result: Number(count), bytes: 0 };
  });
  return { count: counts.reduce((sum, count) => sum + count, 0), revision };
}
