import { prefixEnd } from '@shared/bytes';
import { type KeyValue, MAX_SUBTREE, type SubtreeEdit, type SubtreeKey } from '@shared/contract/keys';
import type { EtcdctlCommand } from '../base/etcdctl/recorder';
import { operation, quoted } from '../base/etcdctl/txn-text';
import {
  type Compare,
  deleteOperation,
  hasValue,
  noPutsAfter,
  putOperation,
  unchangedSince,
} from '../etcd/calls/kv';
import { readSmallRange } from '../etcd/calls/small-range';
import type { CallOptions } from '../etcd/client/call-options';
import type { EtcdClient } from '../etcd/client/client';
import { expectedClusterOf } from '../etcd/expected-cluster';
import { asKeyValue } from './edits';
import { some } from './folder';
import type { KeyWriter } from './key-writer';

/** Pages are small, because each value may have megabytes. */
const BOUNDS = { ...MAX_SUBTREE, pages: { first: 2, max: 32 } };

/** The keys below a prefix at one revision; null as soon as they are beyond `MAX_SUBTREE`. KEY_EMPTY. */
export async function readSubtree(
  client: EtcdClient,
  prefix: Uint8Array,
  options: CallOptions,
): Promise<SubtreeKey[] | null> {
  const read = await readSmallRange(
    client,
    { key: some(prefix), rangeEnd: prefixEnd(prefix) },
    BOUNDS,
    options,
  );
  const { epoch } = client.lineage;
  return read && read.kvs.map((kv) => ({ ...asKeyValue(kv, read.header), epoch }));
}

/** A condition of the transaction. `text` is its line for etcdctl, which cannot compare a range. */
interface Guard {
  readonly compare: Compare;
  readonly text?: string;
}

function atRevision({ key, modRevision }: Pick<KeyValue, 'key' | 'modRevision'>): Guard {
  return {
    compare: unchangedSince(key, BigInt(modRevision)),
    text: `mod(${quoted(key)}) = "${modRevision}"`,
  };
}

/** The most important ones come first, because a transaction has room for only 128. */
function guardsOf({ changes, guarded = [] }: SubtreeEdit): readonly Guard[] {
  const ranges = guarded.map(({ prefix, keys }) => {
    const newest = keys.map(({ modRevision }) => BigInt(modRevision)).reduce((a, b) => (a > b ? a : b), 0n);
    return { compare: noPutsAfter({ key: prefix, rangeEnd: prefixEnd(prefix) }, newest) };
  });
  // After a restore, the same mod revision can stand for another value.
  const values = changes.flatMap(({ key, read }) =>
    read ? { compare: hasValue(key, read), text: `value(${quoted(key)}) = ${quoted(read)}` } : [],
  );
  const untouched = guarded
    .flatMap(({ keys }) => keys)
    .filter(({ key }) => changes.every((change) => Buffer.compare(change.key, key) !== 0));
  const all = [...changes.map(atRevision), ...ranges, ...values, ...untouched.map(atRevision)];
  return all.slice(0, MAX_SUBTREE.changes);
}

/** Makes all changes in one transaction, or none if one of their keys or a guarded folder has changed. Keys keep their leases. */
export async function writeSubtree(
  writer: KeyWriter,
  edit: SubtreeEdit,
  options: CallOptions,
): Promise<{ saved: boolean; change?: string }> {
  const compare = guardsOf(edit).map((guard) => guard.compare);
  const success = edit.changes.map(({ key, value, modRevision }) =>
    value ? putOperation({ key, value, ignoreLease: modRevision !== '0' }) : deleteOperation({ key }),
  );
  const { answer, change } = await writer.commit(
    { compare, success },
    { ...options, ...expectedClusterOf(edit) },
  );
  return { saved: answer.succeeded, ...(change && { change }) };
}

/** The same transaction for etcdctl. */
export function writeSubtreeCommand(edit: SubtreeEdit): EtcdctlCommand {
  const compare = guardsOf(edit).flatMap(({ text }) => text ?? []);
  const success = edit.changes.map(({ key, value, modRevision }) =>
    value
      ? operation('put', modRevision === '0' ? [] : ['--ignore-lease'], [key, value])
      : operation('del', [], [key]),
  );
  return { words: ['txn'], stdin: `${compare.join('\n')}\n\n${success.join('\n')}\n\n\n` };
}
