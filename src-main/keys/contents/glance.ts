import type { GlancedKey, KeyGlance } from '@shared/contract/contents';
import { range } from '../../etcd/calls/kv';
import { VALUE_DEADLINE } from '../../etcd/limits';
import type { EtcdClient } from '../../etcd/links/client';
import { type Decoding, glanceOf } from './cells';

/**
 * Keys that are read at the same time, and their bytes if they are like those before them. On a narrow link, more would
 * hold up the user's own calls.
 */
const AT_ONCE = { keys: 8, bytes: 32 * 1024 };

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
  const options = { signal: decoding.signal, ...VALUE_DEADLINE };
  for (let width = 1; seen.length < keys.length;) {
    let largest = 1;
    const some = keys.slice(seen.length, seen.length + width).map(async ({ key, known }) => {
      const since = known === null ? 0n : BigInt(known) + 1n;
      // The count has the keys that are left out for their revision, too.
      const { kvs, count } = await range(client, { key, minModRevision: since }, options);
      largest = Math.max(largest, kvs[0]?.value.length ?? 0);
      if (kvs[0]) return glanceOf(kvs[0], fields, decoding);
      return count > 0n ? 'unchanged' : null;
    });
    seen.push(...(await Promise.all(some)));
    width = Math.min(Math.floor(AT_ONCE.bytes / largest) || 1, 2 * width, AT_ONCE.keys);
  }
  return seen;
}
