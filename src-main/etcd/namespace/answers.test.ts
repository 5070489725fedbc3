import { create, fromBinary, toBinary } from '@bufbuild/protobuf';
import fc from 'fast-check';
import { expect, test } from 'vitest';
import { KV, TxnResponseSchema } from '../gen/kv_pb';
import { rpcPath } from '../rpcs';
import { outOfNamespace } from './answers';

const bytes = (maxLength: number) => fc.uint8Array({ minLength: 1, maxLength, size: 'max' });

test('an answer loses the namespace of each key, and nothing else', () => {
  fc.assert(
    fc.property(bytes(200), fc.array(fc.tuple(bytes(150), bytes(300))), (namespace, pairs) => {
      const answer = (prefix: Uint8Array) => {
        const kvs = pairs.map(([key, value]) => ({
          key: Uint8Array.of(...prefix, ...key),
          value,
          lease: 7n,
        }));
        const range = { response: { case: 'responseRange', value: { kvs, more: true, count: 9n } } };
        const deleted = { response: { case: 'responseDeleteRange', value: { prevKvs: kvs } } };
        const nested = { response: { case: 'responseTxn', value: { responses: [deleted, range] } } };
        return create(TxnResponseSchema, { header: { revision: 5n }, responses: [range, nested] });
      };
      const sent = toBinary(TxnResponseSchema, answer(namespace));
      const got = fromBinary(TxnResponseSchema, outOfNamespace(namespace, rpcPath(KV.method.txn), sent));
      expect(got).toEqual(answer(new Uint8Array()));
    }),
    { numRuns: 40 },
  );
});
