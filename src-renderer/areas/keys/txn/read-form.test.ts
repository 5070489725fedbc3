import type { Transaction } from '@shared/contract/txn';
import { expect, it } from 'vitest';
import { formOf, newComparison, newForm, newOperation } from './form';
import { readForm } from './read-form';

const key = Uint8Array.of(47, 0, 255, 92);

it('the fields lose nothing of a transaction', () => {
  const transaction: Transaction = {
    comparisons: [
      { target: 'value', key, operator: '!=', operand: key },
      { target: 'lease', key, operator: '=', operand: '0' },
      { target: 'lease', key, operator: '>', operand: '1234' },
    ],
    success: [
      { kind: 'put', key, value: null, lease: 'ffffffffffffffff' },
      { kind: 'put', key, value: new Uint8Array(), lease: null },
      { kind: 'del', key: new Uint8Array(), span: { kind: 'prefix' } },
    ],
    failure: [
      { kind: 'get', key, span: { kind: 'range', end: key }, only: 'keys', limit: '3', sortBy: 'modify' },
    ],
  };
  expect(readForm(formOf(transaction))).toEqual({ transaction, mistakes: new Map() });
});

it('rows in which nothing was typed do not count', () => {
  expect(readForm(newForm()).transaction).toEqual({ comparisons: [], success: [], failure: [] });
});

it('each wrong row has its mistake', () => {
  const comparison = { ...newComparison(), target: 'mod', key: 'a', operand: 'x' } as const;
  const keyless = { ...newOperation('put'), value: 'v' };
  const escaped = { ...newOperation('get'), key: 'a\\n' };
  const { mistakes } = readForm({ comparisons: [comparison], success: [keyless], failure: [escaped] });
  expect([...mistakes]).toEqual([
    [comparison.id, { reason: 'number', found: 'x' }],
    [keyless.id, { reason: 'emptyKey', found: '' }],
    [escaped.id, { reason: 'escape', found: '\\n' }],
  ]);
});
