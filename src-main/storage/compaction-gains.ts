import type { CompactionGain } from '@shared/contract/storage';
import { ALL_KEYS } from '../etcd/calls/kv';
import { databaseBytes, RECORD } from '../etcd/calls/page-limit';
import type { KeyValue } from '../etcd/gen/mvcc_pb';
import { replay, searchBytes, searchStart } from '../etcd/past/replay';
import { type Reader, revisionsOf } from '../etcd/past/span';

const sizeOf = ({ key, value }: KeyValue) => key.length + value.length + RECORD;

/** See `storage.gains` in the contract. A compaction frees each version that was replaced until its revision. */
export async function compactionGains(reader: Reader): Promise<CompactionGain[] | null> {
  const { client, signal } = reader;
  if (client.namespace.length > 0) return null;
  if (((await databaseBytes(client, signal)) ?? Infinity) > searchBytes(0)) return null;
  const revisions = await revisionsOf(reader, ALL_KEYS);
  if ((await searchStart(reader, revisions, 0)) > revisions.oldest) return null;

  const freed = new Map<bigint, number>();
  let bytes = 0;
  await replay(reader, {
    ranges: [{ key: ALL_KEYS, rangeEnd: ALL_KEYS }],
    after: revisions.oldest,
    upTo: revisions.newest,
    prevKv: true,
    take(kv, isDeleted, replaced) {
      if (!replaced) return;
      bytes += sizeOf(replaced) + (isDeleted ? sizeOf(kv) : 0);
      freed.set(kv.modRevision, bytes);
    },
  });
  return [...freed].map(([revision, sum]) => ({ revision: String(revision), bytes: sum }));
}
