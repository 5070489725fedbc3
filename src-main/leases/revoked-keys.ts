import { MAX_UNDONE_KEYS } from '@shared/contract/leases';
import { isFailure } from '../base/failure';
import type { Recording } from '../changes/writer';
import { range } from '../etcd/calls/kv';
import type { EtcdClient } from '../etcd/client/client';
import { VALUE_LIMIT } from '../etcd/limits';

/** A lease that was revoked at `revision`, and the keys that it had just before. */
export interface Revocation {
  readonly lease: bigint;
  readonly revision: bigint;
  readonly keys: readonly Uint8Array[];
}

const AT_A_TIME = 8;

/**
 * Notes the keys that a revocation deleted, and returns the change if it can be undone. A revocation tells no previous values, so
 * each key is read at the revision before it.
 */
export async function recordRevokedKeys(
  client: EtcdClient,
  recording: Recording,
  revocation: Revocation,
): Promise<string | null> {
  const { keys } = revocation;
  const left = [...keys];
  try {
    while (left.length > 0 && keys.length <= MAX_UNDONE_KEYS && recording.canUndo) {
      recording.add(await deletedOf(client, { ...revocation, keys: left.slice(0, AT_A_TIME) }));
      left.splice(0, AT_A_TIME);
    }
  } catch (error) {
    // The lease is revoked all the same.
    if (!isFailure(error)) throw error;
  } finally {
    for (const key of left) recording.addUnkept(key, 1);
    recording.end();
  }
  return keys.length > 0 && recording.canUndo ? recording.id : null;
}

async function deletedOf(client: EtcdClient, { lease, revision, keys }: Revocation) {
  const answers = await Promise.all(
    keys.map((key) => range(client, { key, revision: revision - 1n }, VALUE_LIMIT)),
  );
  return answers
    .flatMap(({ kvs }) => kvs)
    .filter((kv) => kv.lease === lease)
    .map(({ key, value }) => ({ key, before: { value, lease }, after: null }));
}
