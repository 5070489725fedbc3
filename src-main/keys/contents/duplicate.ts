import { Failure } from '../../base/failure';
import { putOperation, rangeOperation, txn, unchangedSince } from '../../etcd/calls/kv';
import type { CallOptions } from '../../etcd/links/channel';
import type { EtcdClient } from '../../etcd/links/client';
import type { ScanPage } from '../source/scan';

/** By default etcd takes 128 operations and 1.5 MiB in one transaction. A larger value travels alone. */
const BATCH_KEYS = 100;
const BATCH_BYTES = 512 * 1024;

interface Pair {
  readonly key: Uint8Array;
  readonly value: Uint8Array;
}

interface Duplication {
  /** The prefix of all scanned keys, and the prefix that replaces it. */
  readonly from: Uint8Array;
  readonly to: Uint8Array;
  readonly signal: AbortSignal;
  /** Called after each batch with the number of keys that were copied or skipped so far. */
  readonly progress: (done: number) => void;
}

/**
 * Writes the scanned keys under another prefix, without leases. etcd checks each key in the transaction that writes it, and
 * skips one that exists. After the signal it ends before the next batch. OTHER_CLUSTER when the target changes meanwhile.
 */
export async function duplicate(
  pages: AsyncIterable<ScanPage>,
  target: EtcdClient,
  { from, to, signal, progress }: Duplication,
): Promise<{ readonly copied: number; readonly skipped: number }> {
  let [done, copied] = [0, 0];
  let cluster = {};
  for await (const { kvs } of pages) {
    const copies = kvs.map(({ key, value }) => ({
      key: Buffer.concat([to, key.subarray(from.length)]),
      value,
    }));
    for (const batch of batchesOf(copies)) {
      if (signal.aborted) throw new Failure('CANCELLED', { action: 'duplicateFolder' });
      const { count, clusterId } = await create(target, batch, { unsent: signal, ...cluster });
      if (clusterId) cluster = { clusterId };
      copied += count;
      done += batch.length;
      progress(done);
    }
  }
  return { copied, skipped: done - copied };
}

/**
 * Puts the pairs whose keys do not exist. A nested transaction for each would take one call, but older servers check neither
 * permissions (3.4.23) nor the quota (3.5.30) inside it.
 */
async function create(
  target: EtcdClient,
  pairs: readonly Pair[],
  options: CallOptions,
): Promise<{ readonly count: number; readonly clusterId: bigint | undefined }> {
  const compare = pairs.map(({ key }) => unchangedSince(key, 0n));
  const failure = pairs.map(({ key }) => rangeOperation({ key, countOnly: true }));
  const { header, succeeded, responses } = await txn(
    target,
    { compare, success: pairs.map(putOperation), failure },
    options,
  );
  const absent = pairs.filter((_, at) => {
    const answer = responses[at]?.response;
    return answer?.case === 'responseRange' && answer.value.count === 0n;
  });
  if (absent.length > 0 && absent.length < pairs.length) return create(target, absent, options);
  return { count: succeeded ? pairs.length : 0, clusterId: header?.clusterId };
}

function* batchesOf(pairs: readonly Pair[]): Generator<readonly Pair[]> {
  let batch: Pair[] = [];
  let bytes = 0;
  for (const pair of pairs) {
    const size = 3 * pair.key.length + pair.value.length;
    if (batch.length === BATCH_KEYS || (batch.length > 0 && bytes + size > BATCH_BYTES)) {
      yield batch;
      [batch, bytes] = [[], 0];
    }
    batch.push(pair);
    bytes += size;
  }
  if (batch.length > 0) yield batch;
}
