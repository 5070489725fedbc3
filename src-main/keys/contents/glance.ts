import type { GlancedKey, KeyGlance } from '@shared/contract/contents';
import { range } from '../../etcd/calls/kv';
import { readEach } from '../../etcd/calls/value-pages';
import { VALUE_DEADLINE } from '../../etcd/limits';
import type { EtcdClient } from '../../etcd/links/client';
import { type Decoding, glanceOf } from './cells';

/**
 * The preview and fields of each key, with its size, revision and lease; null for a key that does not exist. etcd sends no
 * value of a key that was not changed since it is known. Reads each key by a call of its own, because a transaction would
 * count as a write.
 */
export function glance(
  client: EtcdClient,
  keys: readonly GlancedKey[],
  fields: readonly string[],
  decoding: Decoding,
): Promise<(KeyGlance | 'unchanged' | null)[]> {
  const options = { signal: decoding.signal, ...VALUE_DEADLINE };
  return readEach<GlancedKey, KeyGlance | 'unchanged' | null>(keys, async ({ key, known }) => {
    const since = known === null ? 0n : BigInt(known) + 1n;
    // The count has the keys that are left out for their revision, too.
    const { kvs, count } = await range(client, { key, minModRevision: since }, options);
    const [kv] = kvs;
    if (!kv) return { result: count > 0n ? 'unchanged' : null, bytes: 0 };
    return { result: await glanceOf(kv, fields, decoding), bytes: kv.value.length };
  });
}
