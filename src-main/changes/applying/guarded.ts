import {
  type Compare,
  deleteOperation,
  noPutsAfter,
  type Operation,
  unchangedSince,
} from '../../etcd/calls/kv';
import type { PutRequest } from '../../etcd/gen/kv_pb';
import { rangeAround } from '../cluster/key-counts';
import { type KeyWrite, nameOf, writesOf } from '../rows/row';
import type { Rows } from '../rows/rows';

interface Guarded {
  readonly compare: Compare[];
  readonly success: Operation[];
}

/** The writes of some rows, one for each key. Where a key moves away and another takes its place, they become one put. */
export function writesIn(rows: Rows, indexes: Uint32Array): KeyWrite[] {
  const writes: KeyWrite[] = [];
  for (const index of indexes) writes.push(...writesOf(rows.at(index)));
  if (!rows.isChained) return writes;
  const byKey = new Map<string, KeyWrite>();
  for (const write of writes) {
    const other = byKey.get(nameOf(write.key));
    const [before, after] = [write.before ?? other?.before ?? null, write.after ?? other?.after ?? null];
    byKey.set(nameOf(write.key), { key: write.key, before, after });
  }
  return [...byKey.values()];
}

/** A transaction that writes some rows, if each of their keys is as the plan has read it. */
export function guarded(rows: Rows, indexes: Uint32Array): Guarded {
  const writes = writesIn(rows, indexes);
  return {
    compare: writes.map(({ key, before }) => unchangedSince(key, before?.modRevision ?? 0n)),
    success: writes.map(operationOf),
  };
}

/** The same for new keys in order, if their whole range is empty. One comparison costs both sides much less than one for each key. */
export function guardedAsVacant(rows: Rows, indexes: Uint32Array): Guarded {
  const writes = writesIn(rows, indexes);
  return {
    compare: [noPutsAfter(rangeAround(writes.map(({ key }) => key)), 0n)],
    success: writes.map(operationOf),
  };
}

/** A put is a whole message, which the client need not build field by field. */
function operationOf({ key, after }: KeyWrite): Operation {
  if (!after) return deleteOperation({ key });
  const value: PutRequest = {
    $typeName: 'etcdserverpb.PutRequest',
    key,
    value: after.value,
    lease: after.lease,
    prevKv: false,
    ignoreValue: false,
    ignoreLease: false,
  };
  return { $typeName: 'etcdserverpb.RequestOp', request: { case: 'requestPut', value } };
}
