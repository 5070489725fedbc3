import { Damaged } from '../fields';
import type { ResponseHeader } from '../gen/header_pb';
import type {
  RangeRequest,
  RangeResponse,
  RequestOp,
  ResponseOp,
  TxnRequest,
  TxnResponse,
} from '../gen/kv_pb';
import { KV, RangeRequest_SortOrder } from '../gen/kv_pb';
import { COUNT_LIMIT, MOST_FIELDS, MOST_OTHER_FIELDS } from '../limits';
import { checkedOutput } from '../links/answer';
import { isWithin } from '../ranges';

/**
 * Calls of KV whose answers are checked against their requests. What a server says of a key that was not asked for is
 * not shown as that key, and a write whose answer says nothing has an unknown outcome.
 */
export const kvCalls: Pick<typeof KV.method, 'range' | 'put' | 'deleteRange' | 'txn'> = {
  range: {
    ...KV.method.range,
    output: checkedOutput(
      KV.method.range,
      (answer, request) => {
        const revision = checkHeader(answer.header);
        checkRange(answer, request);
        if (request.revision === 0n && answer.kvs.some((kv) => kv.modRevision > revision))
          throw new Damaged('revision');
      },
      // A workload reads single keys thousands of times a second.
      ({ rangeEnd }) => (rangeEnd.length === 0 ? MOST_OTHER_FIELDS : MOST_FIELDS),
    ),
  },
  put: { ...KV.method.put, output: checkedOutput(KV.method.put, ({ header }) => void checkHeader(header)) },
  deleteRange: {
    ...KV.method.deleteRange,
    output: checkedOutput(KV.method.deleteRange, ({ header, deleted }) => {
      checkHeader(header);
      checkCount(deleted);
    }),
  },
  txn: { ...KV.method.txn, output: checkedOutput(KV.method.txn, checkTxn) },
};

/** Returns the revision, which is 1 in an empty store. */
export function checkHeader(header: ResponseHeader | undefined): bigint {
  if (!header) throw new Damaged('no-header');
  if (header.revision < 1n || header.revision >= COUNT_LIMIT) throw new Damaged('revision');
  return header.revision;
}

/** In etcd's own order, each key is after the one before, and there is more only after as many as were asked for. */
function checkRange(
  { kvs, count, more }: RangeResponse,
  { key, rangeEnd, limit, sortOrder }: RangeRequest,
): void {
  checkCount(count);
  if (more && BigInt(kvs.length) < limit) throw new Damaged('more');
  for (const [at, kv] of kvs.entries()) {
    const last = kvs[at - 1];
    if (last && sortOrder === RangeRequest_SortOrder.NONE && Buffer.compare(last.key, kv.key) >= 0)
      throw new Damaged('order');
    if (!isWithin(kv.key, key, rangeEnd)) throw new Damaged('other-key');
    if (kv.createRevision < 1n || kv.modRevision < kv.createRevision || kv.version < 1n)
      throw new Damaged('revision');
  }
}

function checkCount(count: bigint): void {
  if (count < 0n || count > BigInt(Number.MAX_SAFE_INTEGER)) throw new Damaged('count');
}

function checkTxn({ header, succeeded, responses }: TxnResponse, { success, failure }: TxnRequest): void {
  checkHeader(header);
  const operations = succeeded ? success : failure;
  if (responses.length !== operations.length) throw new Damaged('responses');
  for (const [index, operation] of operations.entries()) checkOperation(responses[index], operation);
}

const responseTo = {
  requestRange: 'responseRange',
  requestPut: 'responsePut',
  requestDeleteRange: 'responseDeleteRange',
  requestTxn: 'responseTxn',
} as const;

function checkOperation(answer: ResponseOp | undefined, { request }: RequestOp): void {
  const response = answer?.response;
  if (request.case === undefined || response?.case !== responseTo[request.case])
    throw new Damaged('responses');
  if (response.case === 'responseDeleteRange') checkCount(response.value.deleted);
  else if (response.case === 'responseRange' && request.case === 'requestRange')
    checkRange(response.value, request.value);
}
