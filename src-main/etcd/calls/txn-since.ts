import { Failure, isFailure } from '../../base/failure';
import type { TxnResponse } from '../gen/kv_pb';
import type { CallOptions } from '../client/call-options';
import type { EtcdClient } from '../client/client';
import { type Compare, type Operation, range, txn } from './kv';

interface Conditional {
  readonly compare: Compare[];
  readonly success: Operation[];
  readonly failure?: Operation[];
}

/**
 * A transaction in a cluster that has reached `since.revision`. Fails with WENT_BACK, and sends nothing, where the cluster
 * went back to an earlier state. One read checks that first, and another each time the transaction had to wait. The transaction
 * itself must not check it: see `mayDiverge`. `since.key` is any key that the user may read.
 */
export async function txnSince(
  client: EtcdClient,
  { key, revision }: { readonly key: Uint8Array; readonly revision: bigint },
  request: Conditional,
  options: CallOptions = {},
): Promise<TxnResponse> {
  async function recheck(): Promise<void> {
    const { header } = await range(client, { key, countOnly: true }, { ...options, heldAs: 'Txn' });
    if ((header?.revision ?? 0n) < revision) throw new Failure('WENT_BACK', { revision: String(revision) });
  }
  await recheck();
  return txn(client, request, { ...options, recheck });
}

/** Turns REVISION_FUTURE into WENT_BACK, for a revision that the cluster had already reached. Returns other errors unchanged. */
export function wentBack(error: unknown, revision: bigint): unknown {
  if (!isFailure(error) || error.code !== 'REVISION_FUTURE') return error;
  return new Failure('WENT_BACK', { revision: String(revision) }, { cause: error });
}
