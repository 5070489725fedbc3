import { create } from '@bufbuild/protobuf';
import { expect, it } from 'vitest';
import { putOperation, rangeOperation, unchangedSince } from './calls/kv';
import { KV, TxnRequestSchema } from './gen/kv_pb';
import { admit } from './client/grpc-connection';

const key = Uint8Array.of(1);
const compare = [unchangedSince(key, 0n)];
const [write, read, readOld] = [
  putOperation({ key }),
  rangeOperation({ key }),
  rangeOperation({ key, revision: 2n }),
];

it.each([
  ['at a revision', { compare, success: [write, readOld] }],
  ['a key that it does not compare', { success: [write], failure: [read] }],
])('a transaction that writes, and reads %s, is never sent', (_, request) => {
  expect(() => admit(() => false, KV.method.txn, create(TxnRequestSchema, request))).toThrow(
    'different data',
  );
});

it.each([
  ['reads what it compares', { compare, success: [write], failure: [read] }],
  ['only reads', { success: [readOld] }],
])('a transaction that %s is sent', (_, request) => {
  expect(() => admit(() => false, KV.method.txn, create(TxnRequestSchema, request))).not.toThrow();
});
