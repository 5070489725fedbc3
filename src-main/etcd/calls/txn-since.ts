import { Failure, isFailure } from '../../base/failure';
import type { CallOptions } from '../client/call-options';
import type { EtcdClient } from '../client/client';
import { range } from './kv';

/**
 * The options for a transaction in a cluster that has reached `since.revision`. Fails with WENT_BACK, before anything is sent, where
 * the cluster went back to an earlier state. One read checks that now, and another each time the transaction has to wait. The
 * transaction itself must not check it: see `mayDiverge`. `since.key` is any key that the user may read.
 */
export async function checkedSince(
  client: EtcdClient,
  { key, revision }: { readonly key: Uint8Array; readonly revision: bigint },
  options: CallOptions = {},
): Promise<CallOptions> {
  async function recheck(): Promise<void> {
    const { header } = await range(client, { key, countOnly: true }, { ...options, heldAs: 'Txn' });
    if ((header?.revision ?? 0n) < revision) throw new Failure('WENT_BACK', { revision: String(revision) });
  }
  await recheck();
  return { ...options, recheck };
}

/** Turns REVISION_FUTURE into WENT_BACK, for a revision that the cluster had already reached. Returns other errors unchanged. */
export function wentBack(error: unknown, revision: bigint): unknown {
  if (!isFailure(error) || error.code !== 'REVISION_FUTURE') return error;
  return new Failure('WENT_BACK', { revision: String(revision) }, { cause: error });
}
