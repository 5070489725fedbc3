import type { Comparison, Get, Transaction, TxnOperation } from '@shared/contract/txn';
import { signedLeaseId } from '@shared/lease-id';
import {
  type Compare,
  deleteOperation,
  type Operation,
  putOperation,
  rangeOperation,
} from '../etcd/calls/kv';
import {
  Compare_CompareResult as Result,
  Compare_CompareTarget as Target,
  RangeRequest_SortOrder as SortOrder,
  RangeRequest_SortTarget as SortTarget,
} from '../etcd/gen/kv_pb';
import { rangeOf } from './operations';

const RESULTS = { '=': Result.EQUAL, '!=': Result.NOT_EQUAL, '<': Result.LESS, '>': Result.GREATER };
const NUMBERS = {
  version: [Target.VERSION, 'version'],
  create: [Target.CREATE, 'createRevision'],
  mod: [Target.MOD, 'modRevision'],
  lease: [Target.LEASE, 'lease'],
} as const;
const SORT_TARGETS = {
  key: SortTarget.KEY,
  create: SortTarget.CREATE,
  modify: SortTarget.MOD,
  version: SortTarget.VERSION,
  value: SortTarget.VALUE,
};

export function compareOf({ key, operator, target, operand }: Comparison): Compare {
  const result = RESULTS[operator];
  if (target === 'value')
    return { key, result, target: Target.VALUE, targetUnion: { case: 'value', value: operand } };
  const [code, field] = NUMBERS[target];
  const value = target === 'lease' ? signedLeaseId(operand) : BigInt(operand);
  return { key, result, target: code, targetUnion: { case: field, value } };
}

/** Whether etcd loads the whole range of a get, whatever its limit: it does so to sort or to filter. */
export function loadsAll(get: Get): boolean {
  const { only, sortBy = 'key', descends, minCreate, maxCreate, minMod, maxMod } = get;
  if (only === 'count') return false;
  return sortBy !== 'key' || [descends, minCreate, maxCreate, minMod, maxMod].some(Boolean);
}

/** The request for a get that returns at most `rows` keys. */
export function rangeRequest(get: Get, rows: number) {
  const { sortBy = 'key', descends } = get;
  const order = sortBy === 'key' ? SortOrder.NONE : SortOrder.ASCEND;
  return {
    ...rangeOf(get),
    limit: BigInt(Math.min(Number(get.limit ?? 0) || rows, rows)),
    revision: BigInt(get.revision ?? 0),
    keysOnly: get.only === 'keys',
    countOnly: get.only === 'count',
    serializable: get.serializable ?? false,
    sortTarget: SORT_TARGETS[sortBy],
    sortOrder: descends ? SortOrder.DESCEND : order,
    minCreateRevision: BigInt(get.minCreate ?? 0),
    maxCreateRevision: BigInt(get.maxCreate ?? 0),
    minModRevision: BigInt(get.minMod ?? 0),
    maxModRevision: BigInt(get.maxMod ?? 0),
  };
}

/** The request for a transaction that writes. Each get returns at most `rows` keys. */
export function txnRequest(transaction: Transaction, rows: number) {
  const operationOf = (operation: TxnOperation): Operation => {
    if (operation.kind === 'get') return rangeOperation(rangeRequest(operation, rows));
    if (operation.kind === 'del') return deleteOperation(rangeOf(operation));
    const { key, value, lease } = operation;
    return putOperation({
      key,
      ...(value ? { value } : { ignoreValue: true }),
      ...(lease === null ? { ignoreLease: true } : { lease: signedLeaseId(lease) }),
    });
  };
  const { comparisons, success, failure } = transaction;
  const reads = [...success, ...failure].filter(({ kind }) => kind === 'get').map(rangeOf);
  return {
    compare: comparisons.map(compareOf),
    // These always hold. They are there for `mayDiverge`.
    readChecks: reads.map((keys): Compare => ({
      ...keys,
      target: Target.VERSION,
      result: Result.GREATER,
      targetUnion: { case: 'version', value: -1n },
    })),
    success: success.map(operationOf),
    failure: failure.map(operationOf),
  };
}
