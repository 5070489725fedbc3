import { prefixEnd } from '@shared/bytes';
import type { KeyRange } from '@shared/contract/keys';
import { branches, type Flaw, type Transaction, type TxnOperation } from '@shared/contract/txn';
import { ALL_KEYS } from '../etcd/calls/kv';
import { isWithin } from '../etcd/ranges';

/** The keys of an operation, as etcd takes them. */
export function rangeOf(operation: TxnOperation): KeyRange {
  const { key } = operation;
  if (operation.kind === 'put' || operation.span.kind === 'key') return { key, rangeEnd: new Uint8Array() };
  if (operation.span.kind === 'range') return { key, rangeEnd: operation.span.end };
  const rangeEnd = operation.span.kind === 'prefix' ? prefixEnd(key) : ALL_KEYS;
  return { key: key.length === 0 ? ALL_KEYS : key, rangeEnd };
}

export function isOnRange(operation: TxnOperation): boolean {
  return operation.kind !== 'put' && operation.span.kind !== 'key';
}

/** Whether either branch writes. */
export function writes({ success, failure }: Transaction): boolean {
  return [...success, ...failure].some(({ kind }) => kind !== 'get');
}

/** The operations of both branches, each with its place. */
export function placed(transaction: Transaction) {
  return branches.flatMap((branch) =>
    transaction[branch].map((operation, index) => ({ branch, index, operation })),
  );
}

/** The first operation that must not be sent, whatever the cluster holds. For `past`, see `mayDiverge`. */
export function flawOf(transaction: Transaction): Flaw | null {
  const isWriting = writes(transaction);
  for (const { branch, index, operation } of placed(transaction)) {
    if (isWriting && operation.kind === 'get' && BigInt(operation.revision ?? 0) > 0n)
      return { branch, index, reason: 'past' };
    const earlier = transaction[branch].slice(0, index);
    if (earlier.some((other) => overwrites(operation, other) || overwrites(other, operation)))
      return { branch, index, reason: 'twice' };
  }
  return null;
}

function overwrites(put: TxnOperation, other: TxnOperation): boolean {
  const { key, rangeEnd } = rangeOf(other);
  return put.kind === 'put' && other.kind !== 'get' && isWithin(put.key, key, rangeEnd);
}
