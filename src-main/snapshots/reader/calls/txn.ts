import { create, toBinary } from '@bufbuild/protobuf';
import {
  type Compare,
  Compare_CompareResult as Result,
  Compare_CompareTarget as Target,
  KV,
  type RequestOp,
  type TxnRequest,
  TxnResponseSchema,
} from '../../../etcd/gen/kv_pb';
import { writes } from '../../../etcd/rpcs';
import { messageField } from '../../../etcd/server/message-writer';
import type { Database } from '../store/database';
import type { Store } from '../store/store';
import { headerOf } from './header';
import { answerRange } from './range';
import { refusal, refuseTooLarge } from './refusals';

/** The numbers of the fields of a TxnResponse and a ResponseOp. */
const [RESPONSES, RESPONSE_RANGE, RESPONSE_TXN] = [3, 1, 4];
const COMPARED = {
  [Target.VERSION]: 'version',
  [Target.CREATE]: 'createRevision',
  [Target.MOD]: 'modRevision',
  [Target.LEASE]: 'lease',
} as const;
const HOLDS: Readonly<Record<Result, (order: number) => boolean>> = {
  [Result.EQUAL]: (order) => order === 0,
  [Result.NOT_EQUAL]: (order) => order !== 0,
  [Result.GREATER]: (order) => order > 0,
  [Result.LESS]: (order) => order < 0,
};

/** An encoded TxnResponse. Refuses a transaction with a write in either branch. */
export function answerTxn(database: Database, request: TxnRequest): Uint8Array {
  if (writes(KV.method.txn, request)) throw refusal('write');
  const succeeded = request.compare.every((compare) => holds(database.store, compare));
  const parts: Uint8Array[] = [
    toBinary(TxnResponseSchema, create(TxnResponseSchema, { header: headerOf(database), succeeded })),
  ];
  let size = 0;
  for (const operation of succeeded ? request.success : request.failure) {
    const response = answerOperation(database, operation);
    refuseTooLarge((size += response.length));
    parts.push(messageField(RESPONSES, response));
  }
  return Buffer.concat(parts);
}

function answerOperation(database: Database, { request }: RequestOp): Uint8Array {
  if (request.case === 'requestRange')
    return messageField(RESPONSE_RANGE, answerRange(database, request.value));
  if (request.case === 'requestTxn') return messageField(RESPONSE_TXN, answerTxn(database, request.value));
  throw refusal('write');
}

/** A comparison must hold for each key of its range. A missing key has figures of 0, and no value that could match. */
function holds(store: Store, compare: Compare): boolean {
  if (compare.key.length === 0) throw refusal('noKey');
  const { changes } = store;
  const { target, targetUnion } = compare;
  const isRight = HOLDS[compare.result];
  const puts = store.putsAt(compare, store.revision);
  if (target === Target.VALUE) {
    const value = targetUnion.case === 'value' ? targetUnion.value : new Uint8Array();
    return puts.length > 0 && puts.every((put) => isRight(changes.value(put).compare(value)));
  }
  const name = COMPARED[target];
  const wanted = targetUnion.case === name ? targetUnion.value : 0n;
  if (puts.length === 0) return isRight(Number(-wanted));
  return puts.every((put) => isRight(Number(changes.figure(put, name) - wanted)));
}
