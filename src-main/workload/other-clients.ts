import { isFailure } from '../base/failure';
import { rangeOperation, txn } from '../etcd/calls/kv';
import type { CallOptions } from '../etcd/client/call-options';
import type { EtcdClient } from '../etcd/client/client';
import { isOwnWrite, type WriteShape } from './operations';

/** A key that was not as the workload had left it. */
export interface UnexpectedChange {
  readonly key: Uint8Array;
  /** The revision of its last acknowledged write before that; 0 when it had none. */
  readonly writtenAt: bigint;
  /** The revision at which it was read; 0 for now. */
  readonly seenAt: bigint;
}

/**
 * Whether etcd's history shows that another client wrote to the key or deleted it. A write that etcd has lost is not in that
 * history. Null when the history cannot be read, as after a compaction.
 */
export async function isChangedByOther(
  client: EtcdClient,
  { key, writtenAt, seenAt }: UnexpectedChange,
  own: WriteShape,
  options: CallOptions,
): Promise<boolean | null> {
  // One transaction, so that one member answers both reads.
  const success = [writtenAt, seenAt].map((revision) => rangeOperation({ key, revision }));
  try {
    const { responses } = await txn(client, { success }, options);
    const [written, seen] = responses.map(({ response }) =>
      response.case === 'responseRange' ? response.value.kvs[0] : undefined,
    );
    return seen ? !isOwnWrite(seen, own) : written?.modRevision === writtenAt;
  } catch (error) {
    if (!isFailure(error)) throw error;
    // A cluster that lacks the revision of an acknowledged write has lost it.
    return error.code === 'REVISION_FUTURE' ? false : null;
  }
}
