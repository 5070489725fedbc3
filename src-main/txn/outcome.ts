import type { ConnectionRef } from '@shared/contract/base/connection-ref';
import { MAX_LISTED, type Transaction, type TxnDone } from '@shared/contract/txn';
import type { KeyValue } from '../etcd/gen/mvcc_pb';
import { hexId } from '../etcd/ids';
import type { Values } from '../values/values';
import type { Decision } from './decide';
import { isOnRange } from './operations';

/** What one operation found; see `OperationResult`. */
export interface Found {
  readonly kvs: readonly KeyValue[];
  readonly count: number | null;
  /** Whether its range has more keys that fit the request. */
  readonly more: boolean;
}

/** What a transaction did, with one of `found` for each operation of its branch. */
export interface Outcome extends Omit<Decision, 'responses'> {
  readonly found: readonly Found[];
}

/** How many keys each operation on a range may list. */
export function rowsEach({ success, failure }: Transaction): number {
  const ranges = Math.max(1, success.filter(isOnRange).length, failure.filter(isOnRange).length);
  return Math.floor(MAX_LISTED / ranges);
}

/** The outcome as a window shows it. Values become previews, with their secrets masked. */
export async function shown(
  { connection, transaction }: { readonly connection: ConnectionRef; readonly transaction: Transaction },
  { found, revision, ...decision }: Outcome,
  values: Pick<Values, 'previews'>,
): Promise<TxnDone> {
  const results = found.map(async ({ kvs, count, more }, index) => {
    const operation = transaction[decision.branch][index];
    const get = operation?.kind === 'get' ? operation : null;
    const listed = kvs.slice(0, rowsEach(transaction));
    const previews = get?.only ? [] : await values.previews(connection, listed);
    const rows = listed.map((kv, at) => ({
      key: kv.key,
      preview: previews[at] ?? null,
      createRevision: String(kv.createRevision),
      modRevision: String(kv.modRevision),
      version: String(kv.version),
      lease: kv.lease === 0n ? null : hexId(kv.lease),
    }));
    const hasItsLimit = rows.length === Number(get?.limit);
    // etcd counts the range before it applies the filters on revisions.
    const isWhole = get !== null && get.only !== 'count' && !more;
    return {
      count: isWhole ? kvs.length : count,
      rows,
      isCut: kvs.length > rows.length || (more && !hasItsLimit),
    };
  });
  const { branch, held, change } = decision;
  return {
    kind: 'done',
    branch,
    held,
    change,
    revision: String(revision),
    results: await Promise.all(results),
  };
}
