import type { KeyRange } from '@shared/contract/keys';
import {
  branches,
  type Deletion,
  type Flaw,
  type Get,
  MAX_LOADED,
  type NoUndo,
  type Transaction,
  type TxnOperation,
} from '@shared/contract/txn';
import { isFailure } from '../base/failure';
import { range } from '../etcd/calls/kv';
import { SAFE_KEYS } from '../etcd/calls/page-limit';
import { readSmallRange, type SmallRange } from '../etcd/calls/small-range';
import type { CallOptions } from '../etcd/client/call-options';
import type { EtcdClient } from '../etcd/client/client';
import { isOnRange, placed, rangeOf } from './operations';

/* What a transaction would touch, found by reads before it is sent. etcd cannot page inside a transaction. */

export const MAX_LOADED_BYTES = MAX_LOADED.mib * 2 ** 20;

/** The index of the range at which the ranges together exceed `MAX_LOADED`; -1 when they fit. Reads them in pages. */
async function firstBeyond(client: EtcdClient, ranges: readonly SmallRange[], options: CallOptions) {
  const room = { keys: MAX_LOADED.keys, bytes: MAX_LOADED_BYTES, pages: { first: SAFE_KEYS, max: 2000 } };
  for (const [index, keys] of ranges.entries()) {
    const read = await readSmallRange(client, keys, room, options);
    if (!read) return index;
    room.keys -= read.kvs.length;
    room.bytes -= read.bytes;
  }
  return -1;
}

/** The get at which those that `loadsAll` picks become too large. */
export async function largeRead(
  client: EtcdClient,
  transaction: Transaction,
  loadsAll: (get: Get) => boolean,
  options: CallOptions,
): Promise<Flaw | null> {
  const gets = placed(transaction).flatMap(({ operation, ...place }) =>
    operation.kind === 'get' && isOnRange(operation) && loadsAll(operation)
      ? { place, keys: { ...rangeOf(operation), revision: BigInt(operation.revision ?? 0) } }
      : [],
  );
  const ranges = gets.map(({ keys }) => keys);
  const large = gets[await firstBeyond(client, ranges, options)];
  return large ? { ...large.place, reason: 'large' } : null;
}

/** Why the previous values of a branch could not be kept; null when those of either branch can. */
export async function whyNoUndo(
  client: EtcdClient,
  transaction: Transaction,
  options: CallOptions,
): Promise<NoUndo> {
  for (const branch of branches) {
    const written = transaction[branch].filter(({ kind }) => kind !== 'get').map(rangeOf);
    const beyond = await firstBeyond(client, written, options).catch(nullIfDenied);
    if (beyond === null) return 'unreadable';
    if (beyond >= 0) return 'large';
  }
  return null;
}

/** What each del of a range would delete now. */
export async function deletionsOf(
  client: EtcdClient,
  transaction: Transaction,
  options: CallOptions,
): Promise<Deletion[]> {
  const deletions: Deletion[] = [];
  for (const { operation, ...place } of placed(transaction)) {
    if (deletesRange(operation))
      deletions.push({ ...place, ...(await firstNames(client, rangeOf(operation), options)) });
  }
  return deletions;
}

export function deletesRange(operation: TxnOperation): boolean {
  return operation.kind === 'del' && isOnRange(operation);
}

/** How many keys of a deletion are named. */
const NAMED = 8n;

async function firstNames(client: EtcdClient, keys: KeyRange, options: CallOptions) {
  const page = await range(client, { ...keys, keysOnly: true, limit: NAMED }, options).catch(nullIfDenied);
  return { count: page && Number(page.count), keys: page?.kvs.map(({ key }) => key) ?? [] };
}

/** A user may be allowed to write keys without being allowed to read them. */
function nullIfDenied(error: unknown): null {
  if (isFailure(error) && error.code === 'PERMISSION_DENIED') return null;
  throw error;
}
