import type { GlancedKey, KeyGlance } from '@shared/contract/contents';
import { range } from '../../etcd/calls/kv';
import type { EtcdClient } from '../../etcd/links/client';
import { type Decoding, glanceOf } from './cells';

/** Keys that are read at the same time: their values may be large. */
const AT_ONCE = 8;

/**
 * The preview and fields of each key, with its size, revision and lease; null for a key that does not exist. etcd sends no
 * value of a key that was not changed since it is known. Reads each key by a call of its own, because a transaction would
 * count as a write.
 */
export async function glance(
  client: EtcdClient,
  keys: readonly GlancedKey[],
  fields: readonly string[],
  decoding: Decoding,
): Promise<(KeyGlance | 'unchanged' | null)[]> {
  const seen: (KeyGlance | 'unchanged' | null)[] = [];
  for (let at = 0; at < keys.length; at += AT_ONCE) {
    const some = keys.slice(at, at + AT_ONCE).map(async ({ key, known }) => {
      const since = known === null ? 0n : BigInt(known) + 1n;
      // The count has the keys that are left out for their revision, too.
      const { kvs, count } = await range(client, { key, minModRevision: since }, { signal: decoding.signal });
      if (kvs[0]) return glanceOf(kvs[0], fields, decoding);
      return count > 0n ? 'unchanged' : null;
    });
    seen.push(...(await Promise.all(some)));
  }
  return seen;
}
