import { toText } from '@shared/bytes';
import type { Branch, Comparison, Get, Span, Transaction, TxnOperation } from '@shared/contract/txn';
import { leaseText } from '@shared/lease-id';

/* A transaction as the builder's fields hold it. Keys and values are in the escaped notation. */

export interface ComparisonRow {
  readonly id: number;
  target: Comparison['target'];
  key: string;
  operator: Comparison['operator'];
  operand: string;
}

/** It has the fields of all kinds, so that a change of kind loses nothing. */
export interface OperationRow {
  readonly id: number;
  /** `touch` is a put that keeps the value. */
  kind: TxnOperation['kind'] | 'touch';
  key: string;
  span: Span['kind'];
  end: string;
  value: string;
  lease: 'none' | 'keep' | 'id';
  leaseId: string;
  returns: NonNullable<Get['only']> | 'values';
  limit: string;
  /** The options of a get that only the text can set. */
  readonly more: Omit<Get, 'kind' | 'key' | 'span' | 'only' | 'limit'>;
}

export type Form = { comparisons: ComparisonRow[] } & Record<Branch, OperationRow[]>;

let lastId = 0;

export function newComparison(): ComparisonRow {
  return { id: ++lastId, target: 'value', key: '', operator: '=', operand: '' };
}

export function newOperation(kind: OperationRow['kind']): OperationRow {
  const texts = { key: '', end: '', value: '', leaseId: '', limit: '' };
  return { id: ++lastId, kind, ...texts, span: 'key', lease: 'none', returns: 'values', more: {} };
}

export function newForm(): Form {
  return { comparisons: [newComparison()], success: [newOperation('put')], failure: [newOperation('get')] };
}

export function formOf({ comparisons, success, failure }: Transaction): Form {
  return {
    comparisons: comparisons.map(comparisonRow),
    success: success.map(operationRow),
    failure: failure.map(operationRow),
  };
}

function comparisonRow({ key, operator, target, operand }: Comparison): ComparisonRow {
  const row = { id: ++lastId, key: toText(key), operator, target };
  if (target === 'value') return { ...row, operand: toText(operand) };
  return { ...row, operand: target === 'lease' && operand !== '0' ? leaseText(operand) : operand };
}

function operationRow(operation: TxnOperation): OperationRow {
  if (operation.kind === 'put') {
    const { key, value, lease } = operation;
    const row = {
      ...newOperation(value ? 'put' : 'touch'),
      key: toText(key),
      value: value ? toText(value) : '',
    };
    if (lease === null) return { ...row, lease: 'keep' };
    return lease === '0' ? row : { ...row, lease: 'id', leaseId: leaseText(lease) };
  }
  const get: Omit<Get, 'kind'> & Pick<OperationRow, 'kind'> = operation;
  const { kind, key, span, only, limit = '', ...more } = get;
  const end = span.kind === 'range' ? toText(span.end) : '';
  return {
    ...newOperation(kind),
    key: toText(key),
    span: span.kind,
    end,
    returns: only ?? 'values',
    limit,
    more,
  };
}
