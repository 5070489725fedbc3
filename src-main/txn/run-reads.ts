import type { Transaction } from '@shared/contract/txn';
import { range, txn } from '../etcd/calls/kv';
import type { CallOptions } from '../etcd/client/call-options';
import type { EtcdClient } from '../etcd/client/client';
import { decide } from './decide';
import { firstKeys } from './first-keys';
import { isOnRange } from './operations';
import { type Found, type Outcome, rowsEach } from './outcome';
import { compareOf, loadsAll, rangeRequest } from './request';
import { MAX_LOADED_BYTES } from './survey';

/**
 * Runs a transaction that only reads. Its comparisons are sent alone, and its gets follow at the revision of that answer. That gives
 * the same result as one call, and lets a large range come in pages.
 */
export async function runReads(
  client: EtcdClient,
  transaction: Transaction,
  options: CallOptions,
): Promise<Outcome> {
  const compare = transaction.comparisons.map(compareOf);
  const decision =
    compare.length === 0
      ? { branch: 'success' as const, held: [], revision: 0n, change: null }
      : await decide({ compare }, async (request) => ({
          answer: await txn(client, request, options),
          change: null,
        }));
  const gets = transaction[decision.branch].filter((operation) => operation.kind === 'get');
  let { revision } = decision;
  const found: Found[] = [];
  for (const get of gets) {
    const request = rangeRequest(get, rowsEach(transaction));
    request.revision ||= revision;
    const read =
      isOnRange(get) && !loadsAll(get)
        ? await firstKeys(client, request, MAX_LOADED_BYTES / gets.length, options)
        : await range(client, request, options).then(({ kvs, count, more, header }) => ({
            kvs,
            more,
            count: Number(count),
            revision: header?.revision ?? 0n,
          }));
    revision ||= read.revision;
    found.push(read);
  }
  return { ...decision, revision, found };
}
