import type { KeyLife } from '@shared/contract/search';
import { isFailure } from '../../base/failure';
import { follow, pause } from '../../base/live';
import { getKey } from '../../etcd/calls/kv';
import { hexId } from '../../etcd/ids';
import type { EtcdClient } from '../../etcd/client/client';
import type { Listed } from './search';

/** Each read brings the whole value, so a key that keeps changing is read only so often. Milliseconds. */
const EVERY_MS = 500;
const RETRY_MS = 5000;

/**
 * Whether a key exists, and its lease, until `signal` aborts. Reads the key after each change of it, and when the list of
 * keys enters another phase, since changes are reported only while that is live.
 */
export async function* lifeOf(
  client: () => EtcdClient,
  listed: Listed,
  key: Uint8Array,
  signal = new AbortController().signal,
): AsyncGenerator<KeyLife, void, void> {
  const changes = listed.changesOf(key);
  let seen = '';
  try {
    for await (const { phase } of follow(listed.status, signal, EVERY_MS)) {
      const now = JSON.stringify([phase.kind, changes.value]);
      while (seen !== now && !signal.aborted) {
        const life = await read(client, key, signal);
        yield life;
        if (life.kind === 'unknown') await pause(RETRY_MS, signal);
        else seen = now;
      }
    }
  } finally {
    await changes.dispose();
  }
}

async function read(client: () => EtcdClient, key: Uint8Array, signal: AbortSignal): Promise<KeyLife> {
  try {
    const kv = await getKey(client(), key, { signal });
    return kv ? { kind: 'there', lease: kv.lease === 0n ? null : hexId(kv.lease) } : { kind: 'missing' };
  } catch (error) {
    if (isFailure(error)) return { kind: 'unknown' };
    throw error;
  }
}
