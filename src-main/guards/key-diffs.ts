import { type IntendedKey, type KeyDiff, MAX_ASKED_KEYS } from '@shared/contract/base/writes';
import { MAX_VALUE } from '@shared/contract/values';
import { isFailure } from '../base/failure';
import { isNamedSecret, maskedValue } from '../base/secrets/verdict';
import { getKey } from '../etcd/calls/kv';
import type { EtcdClient } from '../etcd/client/client';

/** A cluster without a leader answers no read, and the question must still come. Milliseconds. */
const READ_MS = 5000;

/** The first keys of a write, with what they hold now. Costs one read for each. All values together stay within `MAX_VALUE`. */
export async function keyDiffs(
  client: EtcdClient,
  keys: readonly IntendedKey[],
  cancelled?: AbortSignal,
): Promise<KeyDiff[]> {
  const signal = AbortSignal.any([AbortSignal.timeout(READ_MS), ...(cancelled ? [cancelled] : [])]);
  const read = await Promise.all(
    keys
      .slice(0, MAX_ASKED_KEYS)
      .map(async (each) => ({ ...each, now: await valueOf(client, each.key, signal) })),
  );
  let room = MAX_VALUE;
  return read.map(({ key, value, twin, now }) => {
    const sideOf = (held: Uint8Array | null | 'unknown'): KeyDiff['before'] => {
      if (held === null || held === 'unknown') return held;
      if (held.length > room) return 'unknown';
      room -= held.length;
      const masked = maskedValue(twin && isNamedSecret(twin, held) ? twin : key, held);
      return { value: new Uint8Array(held), ...(masked !== null && { masked }) };
    };
    return { key: new Uint8Array(key), after: sideOf(value === 'kept' ? now : value), before: sideOf(now) };
  });
}

/** A user may be allowed to write a key, but not to read it. */
async function valueOf(client: EtcdClient, key: Uint8Array, signal: AbortSignal) {
  try {
    return (await getKey(client, key, { signal }))?.value ?? null;
  } catch (error) {
    if (isFailure(error)) return 'unknown' as const;
    throw error;
  }
}
