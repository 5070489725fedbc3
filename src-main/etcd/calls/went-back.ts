import { Failure, isFailure } from '../../base/failure';
import type { CallOptions } from '../client/call-options';
import type { EtcdClient } from '../client/client';
import { range } from './kv';

/** A revision that the cluster had reached, and any key that the user may read. */
interface Since {
  readonly key: Uint8Array;
  readonly revision: bigint;
}

/** The present revision, after waiting for a leader as a transaction would. WENT_BACK when it is before `since.revision`. */
export async function revisionSince(
  client: EtcdClient,
  { key, revision }: Since,
  options: CallOptions,
): Promise<bigint> {
  const { header } = await range(client, { key, countOnly: true }, { ...options, heldAs: 'Txn' });
  if (!header || header.revision < revision) throw new Failure('WENT_BACK', { revision: String(revision) });
  return header.revision;
}

/**
 * The options for a transaction in a cluster that has reached `since.revision`. Fails with WENT_BACK, before anything is sent, where
 * the cluster went back to an earlier state. One read checks that now, and another each time the transaction has to wait. The
 * transaction itself must not check it: see `mayDiverge`.
 */
export async function checkedSince(
  client: EtcdClient,
  since: Since,
  options: CallOptions = {},
): Promise<CallOptions> {
  const recheck = async () => {
    await revisionSince(client, since, options);
  };
  await recheck();
  return { ...options, recheck };
}

/** Turns REVISION_FUTURE into WENT_BACK, for a revision that the cluster had already reached. Returns other errors unchanged. */
export function wentBack(error: unknown, revision: bigint): unknown {
  if (!isFailure(error) || error.code !== 'REVISION_FUTURE') return error;
  return new Failure('WENT_BACK', { revision: String(revision) }, { cause: error });
}
