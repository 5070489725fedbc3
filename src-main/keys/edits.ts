import {
  type Counted,
  type Guard,
  type KeyAsRead,
  type KeyFolder,
  type KeyValue,
  type PutResult,
  type RemovePrefixResult,
  type RemoveResult,
} from '@shared/contract/keys';
import { Failure, isFailure } from '../base/failure';
import { KV } from '../etcd/gen/kv_pb';
import type { CallOptions } from '../etcd/client/call-options';
import { VALUE_DEADLINE, VALUE_LIMIT } from '../etcd/limits';
import type { EtcdClient } from '../etcd/client/client';
import type { ResponseHeader } from '../etcd/gen/header_pb';
import type { RangeResponse, ResponseOp, TxnResponse } from '../etcd/gen/kv_pb';
import { Compare_CompareResult, Compare_CompareTarget } from '../etcd/gen/kv_pb';
import type { KeyValue as EtcdKeyValue } from '../etcd/gen/mvcc_pb';
import { hexId } from '../etcd/ids';
import { expectedClusterOf } from '../etcd/expected-cluster';
import {
  type Compare,
  deleteOperation,
  fromOwnStore,
  hasValue,
  putOperation,
  range,
  rangeOperation,
  unchangedSince,
} from '../etcd/calls/kv';
import { checkedSince, wentBack } from '../etcd/calls/went-back';
import { namingOldest } from '../etcd/watch/oldest-revision';
import { valueForWindow } from '../base/bytes/value-for-window';
import type { Log } from '../base/log';
import type { PutAction } from './etcdctl';
import { rangesOf, some } from './folder';
import { deletedBy, type KeyWriter } from './key-writer';

/** A large delete may take long. Milliseconds. */
export const PREFIX_DEADLINE_MS = 60_000;

/**
 * One key as it is now, or as it was at `revision`, and the store's revision. KEY_EMPTY, REVISION_COMPACTED with the oldest
 * revision that can be read, REVISION_FUTURE, VALUE_TOO_LARGE.
 */
export async function get(
  client: EtcdClient,
  key: Uint8Array,
  revision: string | null,
  { log, ...options }: CallOptions & { readonly log: Log },
): Promise<{ current: KeyValue | null; revision: string; clusterId?: string }> {
  const request = { key: some(key), revision: BigInt(revision ?? 0) };
  const withLongDeadline = { ...VALUE_DEADLINE, ...options };
  const asked = client.lineage.ask();
  const { kvs, header } = await range(client, request, withLongDeadline).catch(async (error: unknown) => {
    throw await namingOldest(client, request, error, log, options.signal);
  });
  if (request.revision === 0n && kvs[0] && header) client.lineage.read(asked, kvs[0], header);
  const found = kvs[0] ? { current: asKeyValue(kvs[0], header) } : { current: null, ...clusterOf(header) };
  return { ...found, revision: String(header?.revision ?? 0n) };
}

/**
 * Reads one key from the member with the highest revision. Asks all that answer; throws the first failure when none
 * does. KEY_EMPTY.
 */
export async function getAtMember(
  client: EtcdClient,
  key: Uint8Array,
  options?: CallOptions,
): Promise<{ current: KeyValue | null; revision: string; endpoint: string }> {
  const request = { key: some(key), ...fromOwnStore() };
  const reads = await Promise.allSettled(
    client.endpoints.map(async (endpoint) => {
      const { kvs, header } = await client.callAt(endpoint, KV.method.range, request, {
        ...VALUE_LIMIT,
        ...options,
      });
      return { kvs, header, endpoint, revision: header?.revision ?? 0n };
    }),
  );
  const answers = reads.flatMap((read) => (read.status === 'fulfilled' ? [read.value] : []));
  const [latest] = answers.sort((one, other) => Number(other.revision - one.revision));
  if (!latest) {
    for (const read of reads) if (read.status === 'rejected') throw read.reason;
    throw new Failure('NO_ENDPOINT', { endpoints: [], because: [] });
  }
  const { kvs, header, endpoint, revision } = latest;
  return { current: kvs[0] ? asKeyValue(kvs[0], header) : null, revision: String(revision), endpoint };
}

/** Whether a key is now as it was read. A linearizable read without the value. KEY_EMPTY. */
export async function isAt(
  client: EtcdClient,
  key: Uint8Array,
  asRead: KeyAsRead,
  options?: CallOptions,
): Promise<boolean> {
  const { kvs, header } = await range(client, { key: some(key), keysOnly: true }, options);
  if (!kvs[0]) return asRead.modRevision === '0';
  const { modRevision, createRevision, version, clusterId } = asKeyValue(kvs[0], header);
  return (
    asRead.modRevision === modRevision &&
    (asRead.createRevision ?? createRevision) === createRevision &&
    (asRead.version ?? version) === version &&
    (asRead.clusterId ?? clusterId) === clusterId
  );
}

/** Writes one key if its guard holds. One call. */
export async function put(writer: KeyWriter, action: PutAction, options?: CallOptions): Promise<PutResult> {
  const { key, value, lease, guard } = action;
  some(key);
  const plain = { key, value, lease: lease.kind === 'lease' ? BigInt(`0x${lease.id}`) : 0n };
  const signed = { ...plain, lease: BigInt.asIntN(64, plain.lease) };
  const keeping = { key, value, ignoreLease: true };
  // Only an existing key can keep its lease.
  const write = putOperation(lease.kind === 'keep' && guard.kind !== 'absent' ? keeping : signed);
  const unguarded = lease.kind === 'keep' ? { compare: [exists(key)], failure: [putOperation(signed)] } : {};
  const { answer, change } = await writer.commit(
    { success: [write], ...(guard.kind === 'none' ? unguarded : guardedBy(key, guard)) },
    { ...options, ...(guard.kind !== 'none' && expectedClusterOf(guard)) },
  );
  if (!answer.succeeded && guard.kind !== 'none') return conflict(answer);
  const { header } = answer;
  const revision = String(header?.revision ?? 0n);
  return { kind: 'saved', revision, ...clusterOf(header), ...(change && { change }) };
}

/** Deletes one key if its guard holds. One call. */
export async function remove(
  writer: KeyWriter,
  key: Uint8Array,
  guard: Guard,
  options?: CallOptions,
): Promise<RemoveResult> {
  const { answer, change } = await writer.commit(
    { success: [deleteOperation({ key: some(key) })], ...(guard.kind !== 'none' && guardedBy(key, guard)) },
    { ...options, ...(guard.kind !== 'none' && expectedClusterOf(guard)) },
  );
  if (!answer.succeeded) return conflict(answer);
  const revision = String(answer.header?.revision ?? 0n);
  return { kind: 'removed', revision, deleted: deletedBy(answer), ...(change && { change }) };
}

/**
 * Counts the keys of a folder, and returns the revision of the count. One call for each of its ranges, all at one
 * revision: `at`, or the present one. The server walks the keys but sends none.
 */
export async function countPrefix(
  client: EtcdClient,
  folder: KeyFolder,
  { at = 0n, ...options }: CallOptions & { readonly at?: bigint } = {},
): Promise<Counted> {
  let [total, revision] = [0n, at];
  let cluster = {};
  for (const keys of rangesOf(folder)) {
    const request = { ...keys, revision, countOnly: true };
    const { count, header } = await range(client, request, { deadlineMs: PREFIX_DEADLINE_MS, ...options });
    total += count;
    if (revision === 0n) revision = header?.revision ?? 0n;
    cluster = clusterOf(header);
  }
  return { count: Number(total), revision: String(revision), ...cluster, epoch: client.lineage.epoch };
}

/**
 * Fails unless the folder had the confirmed number of keys at the confirmed revision: the keys of a restored snapshot are old, so
 * no guard on revisions sees them. When that revision is compacted, the folder must not have more keys now. Costs one or two counts,
 * which wait for a leader as the deletion would. COUNT_OUTDATED, WENT_BACK, OTHER_CLUSTER.
 */
export async function checkCount(
  client: EtcdClient,
  folder: KeyFolder,
  confirmed: Counted,
  signal: AbortSignal | undefined,
): Promise<void> {
  const options = { heldAs: 'Txn', ...(signal && { signal }), ...expectedClusterOf(confirmed) };
  const countAt = async (at: bigint) => (await countPrefix(client, folder, { ...options, at })).count;
  const holds = await countAt(BigInt(confirmed.revision)).then(
    (count) => count === confirmed.count,
    async (error: unknown) => {
      if (isFailure(error) && error.code === 'REVISION_COMPACTED')
        return (await countAt(0n)) <= confirmed.count;
      throw wentBack(error, BigInt(confirmed.revision));
    },
  );
  if (!holds) throw new Failure('COUNT_OUTDATED', {});
}

/**
 * Deletes exactly the keys of a folder, in one transaction, unless keys were created among them since
 * `confirmed` was counted: etcd checks that. For `MAX_CHECKED_KEYS` keys at most; see `removeInBatches` for more. Fails as
 * `checkCount` does where the count says nothing.
 */
export async function removePrefix(
  writer: KeyWriter,
  folder: KeyFolder,
  confirmed: Counted,
  options: CallOptions = {},
): Promise<RemovePrefixResult> {
  const { client } = writer;
  const ranges = rangesOf(folder);
  const [{ key } = { key: folder.prefix }] = ranges;
  await checkCount(client, folder, confirmed, options.unsent);
  const checked = await checkedSince(
    client,
    { key, revision: BigInt(confirmed.revision) },
    { deadlineMs: PREFIX_DEADLINE_MS, ...options, ...expectedClusterOf(confirmed) },
  );
  const { answer } = await writer.commit(
    {
      compare: ranges.map((keys) => createdUpTo(keys, BigInt(confirmed.revision))),
      success: ranges.map(deleteOperation),
      failure: ranges.map((keys) => rangeOperation({ ...keys, countOnly: true })),
    },
    checked,
  );
  const revision = String(answer.header?.revision ?? 0n);
  if (answer.succeeded) return { kind: 'removed', revision, deleted: deletedBy(answer) };
  const count = answer.responses.map(rangeIn).reduce((sum, each) => sum + Number(each?.count ?? 0n), 0);
  return { kind: 'changed', count, revision, ...clusterOf(answer.header), epoch: client.lineage.epoch };
}

/** `header` is the one of the answer that has it. VALUE_TOO_LARGE. */
export function asKeyValue(kv: EtcdKeyValue, header?: ResponseHeader): KeyValue {
  return {
    // A Buffer's own `slice` would not copy.
    key: new Uint8Array(kv.key),
    value: valueForWindow(kv.value),
    createRevision: String(kv.createRevision),
    modRevision: String(kv.modRevision),
    version: String(kv.version),
    ...clusterOf(header),
    lease: kv.lease === 0n ? null : hexId(kv.lease),
  };
}

/** The cluster that an answer tells; some proxies leave its ID out. */
function clusterOf(header: ResponseHeader | undefined): { clusterId?: string } {
  return header?.clusterId ? { clusterId: hexId(header.clusterId) } : {};
}

/** The conditions of a guard, and the read that tells what is there when they fail. */
function guardedBy(key: Uint8Array, guard: Exclude<Guard, { kind: 'none' }>) {
  return { compare: comparesOf(key, guard), failure: [rangeOperation({ key })] };
}

function comparesOf(key: Uint8Array, guard: Exclude<Guard, { kind: 'none' }>): Compare[] {
  if (guard.kind === 'absent') return [unchangedSince(key, 0n)];
  const { modRevision, createRevision, version, value } = guard;
  const result = Compare_CompareResult.EQUAL;
  const { CREATE, VERSION } = Compare_CompareTarget;
  const compares: Compare[] = [unchangedSince(key, BigInt(modRevision))];
  if (createRevision !== undefined) {
    const targetUnion = { case: 'createRevision', value: BigInt(createRevision) } as const;
    compares.push({ key, target: CREATE, result, targetUnion });
  }
  if (version !== undefined) {
    const targetUnion = { case: 'version', value: BigInt(version) } as const;
    compares.push({ key, target: VERSION, result, targetUnion });
  }
  if (value !== undefined) compares.push(hasValue(key, value));
  return compares;
}

function exists(key: Uint8Array): Compare {
  return {
    key,
    target: Compare_CompareTarget.CREATE,
    result: Compare_CompareResult.GREATER,
    targetUnion: { case: 'createRevision', value: 0n },
  };
}

/**
 * Holds while every key of the range was created at that revision or before; also holds for an empty range. Since
 * etcd 3.3.
 */
export function createdUpTo(keys: { key: Uint8Array; rangeEnd: Uint8Array }, revision: bigint): Compare {
  return {
    ...keys,
    target: Compare_CompareTarget.CREATE,
    result: Compare_CompareResult.LESS,
    targetUnion: { case: 'createRevision', value: revision + 1n },
  };
}

function conflict(answer: TxnResponse): { kind: 'conflict'; current: KeyValue | null } {
  const kv = rangeIn(answer.responses[0])?.kvs[0];
  return { kind: 'conflict', current: kv ? asKeyValue(kv, answer.header) : null };
}

function rangeIn(operation: ResponseOp | undefined): RangeResponse | null {
  const response = operation?.response;
  return response?.case === 'responseRange' ? response.value : null;
}
