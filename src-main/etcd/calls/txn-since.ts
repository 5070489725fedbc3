import { Failure, isFailure } from '../../base/failure';
import type { TxnResponse } from '../gen/kv_pb';
import type { CallOptions } from '../links/channel';
import type { EtcdClient } from '../links/client';
import { type Compare, type Operation, range, rangeOperation, txn } from './kv';

interface Conditional {
  readonly compare: Compare[];
  readonly success: Operation[];
  readonly failure?: Operation[];
}

/** The history may be compacted again and again while this is tried. */
const TURNS = 5;

/**
 * A transaction in a cluster that has reached `since.revision`. Fails with WENT_BACK, and changes nothing, where the cluster
 * went back to an earlier state. etcd checks that itself, however long the transaction waited to be sent: it refuses all of
 * it when one operation reads at a revision to come. `since.key` is any key that the user may read.
 */
export async function txnSince(
  client: EtcdClient,
  since: { readonly key: Uint8Array; readonly revision: bigint },
  request: Conditional,
  options?: CallOptions,
  turns = TURNS,
): Promise<TxnResponse> {
  const { key, revision } = since;
  const reached = rangeOperation({ key, revision, keysOnly: true });
  try {
    return await txn(client, { ...request, success: [...request.success, reached] }, options);
  } catch (error) {
    if (!isFailure(error) || error.code !== 'REVISION_COMPACTED' || turns <= 1)
      throw wentBack(error, revision);
    // What is compacted was reached, so any later revision does as well.
    const { header } = await range(client, { key, keysOnly: true }, options);
    const now = header?.revision ?? 0n;
    const later = { key, revision: now > revision ? now : revision };
    return txnSince(client, later, request, options, turns - 1);
  }
}

/** Turns REVISION_FUTURE into WENT_BACK, for a revision that the cluster had already reached. Returns other errors unchanged. */
export function wentBack(error: unknown, revision: bigint): unknown {
  if (!isFailure(error) || error.code !== 'REVISION_FUTURE') return error;
  return new Failure('WENT_BACK', { revision: String(revision) }, { cause: error });
}
