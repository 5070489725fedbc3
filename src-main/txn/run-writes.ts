import type { NoUndo, RunRequest } from '@shared/contract/txn';
import type { ChangeWriter } from '../changes/writer';
import { txn } from '../etcd/calls/kv';
import type { CallOptions } from '../etcd/client/call-options';
import type { EtcdClient } from '../etcd/client/client';
import type { ResponseOp } from '../etcd/gen/kv_pb';
import { decide, type Send } from './decide';
import { type Found, type Outcome, rowsEach } from './outcome';
import { txnRequest } from './request';

/** A delete of very many keys takes long. Milliseconds. */
const LARGE_DEADLINE_MS = 60_000;

/** Sends a transaction that writes, and enters it in the journal. One that is too `large` does not ask for previous values. */
export async function runWrites(
  { client, changes }: { readonly client: EtcdClient; readonly changes: ChangeWriter },
  { connection, transaction }: RunRequest,
  noUndo: NoUndo,
  options: CallOptions,
): Promise<Outcome> {
  const withoutUndo: Send = async (request) => {
    const answer = await txn(client, request, { ...options, deadlineMs: LARGE_DEADLINE_MS });
    const operations = transaction[answer.succeeded ? 'success' : 'failure'];
    // The probes of `decide` come first.
    const responses = answer.responses.slice(answer.responses.length - operations.length);
    const recording = changes.begin(connection, 'txn');
    for (const [index, { kind, key }] of operations.entries()) {
      const count = kind === 'del' ? foundIn(responses[index], noUndo).count : Number(kind === 'put');
      if (count) recording.addUnkept(key, count);
    }
    return { answer, change: recording.end() };
  };
  const send: Send =
    noUndo === 'large' ? withoutUndo : (request) => changes.commit(connection, 'txn', request, options);
  const { responses, ...decision } = await decide(txnRequest(transaction, rowsEach(transaction)), send);
  const found = responses.map((response) => foundIn(response, noUndo));
  return { ...decision, found, change: noUndo ? null : decision.change };
}

function foundIn(operation: ResponseOp | undefined, noUndo: NoUndo): Found {
  const { response } = operation ?? {};
  if (response?.case === 'responseRange') {
    const { kvs, count, more } = response.value;
    return { kvs, count: Number(count), more };
  }
  if (response?.case === 'responseDeleteRange')
    return { kvs: response.value.prevKvs, count: Number(response.value.deleted), more: false };
  const kvs = response?.case === 'responsePut' && response.value.prevKv ? [response.value.prevKv] : [];
  return { kvs, count: noUndo ? null : kvs.length, more: false };
}
