import { prefixEnd } from '@shared/bytes';
import { type KeyValue, MAX_SUBTREE, type SubtreeEdit } from '@shared/contract/keys';
import type { EtcdctlCommand } from '../base/recorder';
import { operation, quoted } from '../base/txn-text';
import { deleteOperation, hasValue, putOperation, txn, unchangedSince } from '../etcd/calls/kv';
import { readSmallRange } from '../etcd/calls/small-range';
import type { CallOptions } from '../etcd/links/channel';
import type { EtcdClient } from '../etcd/links/client';
import { asKeyValue, meantFor } from './edits';
import { some } from './folder';

/** Pages are small, because each value may have megabytes. */
const BOUNDS = { ...MAX_SUBTREE, pages: { first: 2, most: 32 } };

/** The keys below a prefix at one revision; null as soon as they are beyond `MAX_SUBTREE`. KEY_EMPTY. */
export async function readSubtree(
  client: EtcdClient,
  prefix: Uint8Array,
  options: CallOptions,
): Promise<KeyValue[] | null> {
  const read = await readSmallRange(
    client,
    { key: some(prefix), rangeEnd: prefixEnd(prefix) },
    BOUNDS,
    options,
  );
  return read && read.kvs.map((kv) => asKeyValue(kv, read.header));
}

/**
 * The old values to compare, because after a restore the same mod revision can stand for another value. A transaction has a limited
 * number of conditions, so with more than 64 changes some are left out.
 */
function valuesRead({ changes }: Pick<SubtreeEdit, 'changes'>) {
  return changes
    .flatMap(({ key, read }) => (read ? { key, read } : []))
    .slice(0, MAX_SUBTREE.changes - changes.length);
}

/** Makes all changes in one transaction, or none if one of their keys has changed. Keys keep their leases. */
export async function writeSubtree(
  client: EtcdClient,
  edit: SubtreeEdit,
  options: CallOptions,
): Promise<{ saved: boolean }> {
  const compare = edit.changes.map(({ key, modRevision }) => unchangedSince(key, BigInt(modRevision)));
  compare.push(...valuesRead(edit).map(({ key, read }) => hasValue(key, read)));
  const success = edit.changes.map(({ key, value, modRevision }) =>
    value ? putOperation({ key, value, ignoreLease: modRevision !== '0' }) : deleteOperation({ key }),
  );
  const { succeeded } = await txn(client, { compare, success }, { ...options, ...meantFor(edit) });
  return { saved: succeeded };
}

/** The same transaction for etcdctl. */
export function writeSubtreeCommand({ changes }: SubtreeEdit): EtcdctlCommand {
  const compare = changes.map(({ key, modRevision }) => `mod(${quoted(key)}) = "${modRevision}"`);
  compare.push(...valuesRead({ changes }).map(({ key, read }) => `value(${quoted(key)}) = ${quoted(read)}`));
  const success = changes.map(({ key, value, modRevision }) =>
    value
      ? operation('put', modRevision === '0' ? [] : ['--ignore-lease'], [key, value])
      : operation('del', [], [key]),
  );
  return { words: ['txn'], stdin: `${compare.join('\n')}\n\n${success.join('\n')}\n\n\n` };
}
