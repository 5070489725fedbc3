import { fromText } from '@shared/bytes';
import { int64 } from '@shared/contract/base/numbers';
import type { Comparison, Mistake, Put, Span, Transaction, TxnOperation } from '@shared/contract/txn';
import { readLeaseId } from '@shared/lease-id';
import * as v from 'valibot';
import type { ComparisonRow, Form, OperationRow } from './form';

/** What is wrong in a row. */
export type RowMistake = Omit<Mistake, 'line'>;

/** The form without the rows in which nothing was typed. */
export function filled({ comparisons, success, failure }: Form): Form {
  const isFilled = ({ kind, key, value, span }: OperationRow) =>
    key !== '' || (kind === 'put' ? value !== '' : kind !== 'touch' && span !== 'key');
  return {
    comparisons: comparisons.filter(({ key, operand }) => key !== '' || operand !== ''),
    success: success.filter(isFilled),
    failure: failure.filter(isFilled),
  };
}

/** The transaction of a form's filled rows. It counts only without `mistakes`, which has the first one of each row, by its ID. */
export function readForm(form: Form): { transaction: Transaction; mistakes: Map<number, RowMistake> } {
  const mistakes = new Map<number, RowMistake>();
  const fieldsOf = ({ id }: { readonly id: number }) =>
    fieldReaders((mistake) => mistakes.set(id, mistakes.get(id) ?? mistake));
  const { comparisons, success, failure } = filled(form);
  const transaction = {
    comparisons: comparisons.map((row) => comparisonOf(row, fieldsOf(row))),
    success: success.map((row) => operationOf(row, fieldsOf(row))),
    failure: failure.map((row) => operationOf(row, fieldsOf(row))),
  };
  return { transaction, mistakes };
}

/** Each reader reports a wrong text, and then returns a stand-in. */
function fieldReaders(report: (mistake: RowMistake) => unknown) {
  function bytes(text: string): Uint8Array {
    const read = fromText(text);
    if (!read.ok) report({ reason: 'escape', found: read.found });
    return read.ok ? read.bytes : new Uint8Array();
  }
  return {
    bytes,
    key(text: string): Uint8Array {
      if (text === '') report({ reason: 'emptyKey', found: '' });
      return bytes(text);
    },
    number(text: string): string {
      if (!v.is(int64, text.trim())) report({ reason: 'number', found: text });
      return text.trim();
    },
    lease(text: string): string {
      const id = /^0+$/.test(text.trim()) ? '0' : readLeaseId(text);
      if (id === null) report({ reason: 'lease', found: text });
      return id ?? '0';
    },
  };
}
type Readers = ReturnType<typeof fieldReaders>;

function comparisonOf({ target, key, operator, operand }: ComparisonRow, read: Readers): Comparison {
  const start = { key: read.key(key), operator };
  if (target === 'value') return { ...start, target, operand: read.bytes(operand) };
  return { ...start, target, operand: target === 'lease' ? read.lease(operand) : read.number(operand) };
}

function operationOf(row: OperationRow, read: Readers): TxnOperation {
  const { kind, returns, limit } = row;
  if (kind === 'put' || kind === 'touch') return putOf(row, read);
  const key = row.span === 'prefix' || row.span === 'from' ? read.bytes(row.key) : read.key(row.key);
  const span: Span = row.span === 'range' ? { kind: 'range', end: read.key(row.end) } : { kind: row.span };
  if (kind === 'del') return { kind, key, span };
  return {
    kind,
    key,
    span,
    ...row.more,
    ...(returns !== 'values' && { only: returns }),
    ...(span.kind !== 'key' && limit.trim() !== '' && { limit: read.number(limit) }),
  };
}

function putOf({ kind, key, value, lease, leaseId }: OperationRow, read: Readers): Put {
  const put = { kind: 'put', key: read.key(key), value: kind === 'put' ? read.bytes(value) : null } as const;
  if (lease === 'keep') return { ...put, lease: null };
  return { ...put, lease: lease === 'id' ? read.lease(leaseId) : '0' };
}
