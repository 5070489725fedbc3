import type { Committed, Recording, Transaction } from '../changes/writer';
import { txn } from '../etcd/calls/kv';
import type { CallOptions } from '../etcd/client/call-options';
import type { EtcdClient } from '../etcd/client/client';
import type { TxnResponse } from '../etcd/gen/kv_pb';

/** A connection's client for reads, and the change set for its writes. */
export interface KeyWriter {
  readonly client: EtcdClient;
  commit(transaction: Transaction, options?: CallOptions): Promise<Committed>;
}

/** The writer of a folder's deletion, which is one change. Unless it `keepsValues`, etcd sends none, and it cannot be undone. */
export function folderWriter(
  client: EtcdClient,
  recording: Recording,
  { prefix, keepsValues }: { readonly prefix: Uint8Array; readonly keepsValues: boolean },
): KeyWriter {
  return {
    client,
    async commit(transaction, options) {
      if (keepsValues && recording.canUndo) return recording.commit(transaction, options);
      const { compare = [], success, failure = [] } = transaction;
      const request = { compare: [...compare], success: [...success], failure: [...failure] };
      const answer = await txn(client, request, options);
      const deleted = deletedBy(answer);
      if (deleted > 0) recording.addUnkept(prefix, deleted);
      return { answer, change: null };
    },
  };
}

/** How many keys the transaction deleted. */
export function deletedBy({ responses }: TxnResponse): number {
  return responses.reduce(
    (sum, { response }) =>
      sum + (response.case === 'responseDeleteRange' ? Number(response.value.deleted) : 0),
    0,
  );
}
