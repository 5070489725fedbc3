import { create, type MessageInitShape } from '@bufbuild/protobuf';
import { decodedBy, decodedHeader } from '../client/answer';
import type { CallOptions } from '../client/call-options';
import type { EtcdClient } from '../client/client';
import { Fields, MalformedMessage } from '../fields';
import { KV, type TxnRequestSchema, type TxnResponse, TxnResponseSchema } from '../gen/kv_pb';
import { MAX_FIELDS } from '../limits';

/** Field numbers of TxnResponse. */
const [HEADER, SUCCEEDED] = [1, 2];

const method = { ...KV.method.txn, output: decodedBy(TxnResponseSchema, decodeOutcome) };

/** As `txn`, but leaves `responses` empty. Decoding them takes about as long as encoding the request. */
export function txnOutcome(
  client: EtcdClient,
  request: MessageInitShape<typeof TxnRequestSchema>,
  options?: CallOptions,
): Promise<TxnResponse> {
  return client.call(method, request, options);
}

function decodeOutcome(bytes: Uint8Array): TxnResponse {
  const answer = create(TxnResponseSchema);
  const fields = new Fields(bytes, 0, bytes.length);
  for (let read = 0; fields.next(); read++) {
    if (read === MAX_FIELDS) throw new MalformedMessage('too-many-fields');
    if (fields.no === HEADER) answer.header = decodedHeader(fields.view());
    else if (fields.no === SUCCEEDED) answer.succeeded = fields.flag;
  }
  return answer;
}
