import { startsWith } from '@shared/bytes';
import { Failure, isFailure } from '../../base/failure';
import { hasValue, putOperation, rangeOperation, txn, unchangedSince } from '../../etcd/calls/kv';
import type { CallOptions } from '../../etcd/client/call-options';
import type { EtcdClient } from '../../etcd/client/client';
import type { ExpectedCluster } from '../../etcd/expected-cluster';
import type { ScanPage } from '../../etcd/calls/scan';
import { namingKey } from './too-large';

/** By default etcd takes 128 operations and 1.5 MiB in one transaction. A larger value travels alone. */
const BATCH_KEYS = 100;
const BATCH_BYTES = 512 * 1024;
/** The answers have only headers and counts. */
const ANSWER_BYTES = 64 * 1024;

interface Pair {
  readonly key: Uint8Array;
  readonly value: Uint8Array;
}

interface Duplication {
  /** The prefix of all scanned keys, and the prefix that replaces it. */
  readonly from: Uint8Array;
  readonly to: Uint8Array;
  /** Whether the copies land in the scanned folder. Keys under `to` are then left out, or a second run would copy the copies. */
  readonly isInside?: boolean;
  readonly signal: AbortSignal;
  /** Called after each batch with the number of keys that were copied or skipped so far. */
  readonly progress: (done: number) => void;
}

interface Duplicated {
  readonly copied: number;
  readonly skipped: number;
  /** The first skipped key whose value differs from its original's; null for none. */
  readonly different: Uint8Array | null;
}

/**
 * Writes the scanned keys under another prefix, without leases. etcd checks each key in the transaction that writes it, and
 * skips one that exists. After the signal it ends before the next batch. OTHER_CLUSTER when the target changes meanwhile.
 */
export async function duplicate(
  pages: AsyncIterable<ScanPage>,
  target: EtcdClient,
  { from, to, isInside = false, signal, progress }: Duplication,
): Promise<Duplicated> {
  let [done, copied] = [0, 0];
  let expected: ExpectedCluster | undefined;
  let different: Uint8Array | null = null;
  let max = BATCH_KEYS;
  for await (const { kvs } of pages) {
    const originals = isInside ? kvs.filter(({ key }) => !startsWith(key, to)) : kvs;
    const copies = originals.map(({ key, value }) => ({
      key: Buffer.concat([to, key.subarray(from.length)]),
      value,
    }));
    while (copies.length > 0) {
      if (signal.aborted) throw new Failure('CANCELLED', { action: 'duplicateFolder' });
      const batch = firstBatch(copies, max);
      let created: readonly Pair[];
      try {
        created = await create(target, batch, { unsent: signal, maxBytes: ANSWER_BYTES, ...expected });
        expected ??= target.lineage.present;
      } catch (error) {
        const original = originals.at(-copies.length);
        if (original && batch.length === 1) throw namingKey(error, original.key);
        if (!isTooMuch(error)) throw error;
        max = batch.length >> 1;
        continue;
      }
      copies.splice(0, batch.length);
      done += batch.length;
      copied += created.length;
      progress(done);
      const skipped = batch.filter((pair) => !created.includes(pair));
      different ??= await firstDifferent(target, skipped, { signal, maxBytes: ANSWER_BYTES, ...expected });
    }
  }
  return { copied, skipped: done - copied, different };
}

/**
 * Puts the pairs whose keys do not exist, and returns them. A nested transaction for each would take one call, but older servers check neither
 * permissions (3.4.23) nor the quota (3.5.30) inside it.
 */
async function create(
  target: EtcdClient,
  pairs: readonly Pair[],
  options: CallOptions,
): Promise<readonly Pair[]> {
  const compare = pairs.map(({ key }) => unchangedSince(key, 0n));
  const failure = pairs.map(({ key }) => rangeOperation({ key, countOnly: true }));
  const { succeeded, responses } = await txn(
    target,
    { compare, success: pairs.map(putOperation), failure },
    options,
  );
  const absent = pairs.filter((_, at) => {
    const answer = responses[at]?.response;
    return answer?.case === 'responseRange' && answer.value.count === 0n;
  });
  if (absent.length > 0 && absent.length < pairs.length) return create(target, absent, options);
  return succeeded ? pairs : [];
}

/** The first key that has another value in `target`. etcd compares them, because the values there may have any size. */
async function firstDifferent(
  target: EtcdClient,
  pairs: readonly Pair[],
  options: CallOptions,
): Promise<Uint8Array | null> {
  const [first] = pairs;
  if (!first) return null;
  const compare = pairs.map(({ key, value }) => hasValue(key, value));
  // Without an operation the transaction would be serializable, and a member that is behind could miss the keys.
  const success = [rangeOperation({ key: first.key, countOnly: true })];
  if ((await txn(target, { compare, success }, options)).succeeded) return null;
  if (pairs.length === 1) return first.key;
  const half = pairs.length >> 1;
  return (
    (await firstDifferent(target, pairs.slice(0, half), options)) ??
    firstDifferent(target, pairs.slice(half), options)
  );
}

/** Whether the server has lower limits than the default. It has written nothing then. */
function isTooMuch(error: unknown): boolean {
  return isFailure(error) && (error.code === 'TOO_MANY_OPERATIONS' || error.code === 'REQUEST_TOO_LARGE');
}

function firstBatch(pairs: readonly Pair[], max: number): readonly Pair[] {
  let bytes = 0;
  return pairs.slice(0, max).filter(({ key, value }, at) => {
    bytes += 3 * key.length + value.length;
    return at === 0 || bytes <= BATCH_BYTES;
  });
}
