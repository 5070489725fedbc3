import { create, toBinary } from '@bufbuild/protobuf';
import {
  type RangeRequest,
  RangeRequest_SortOrder as Order,
  RangeRequest_SortTarget as Target,
  RangeResponseSchema,
} from '../../../etcd/gen/kv_pb';
import { fieldSize, MessageWriter } from '../../../etcd/server/message-writer';
import type { Changes } from '../store/changes';
import type { Database } from '../store/database';
import { headerOf } from './header';
import { refusal, refuseTooLarge } from './refusals';

/** The number of the field `kvs` of a RangeResponse. */
const KVS = 2;
const SORTED_BY = {
  [Target.VERSION]: 'version',
  [Target.CREATE]: 'createRevision',
  [Target.MOD]: 'modRevision',
} as const;

/** An encoded RangeResponse. As in etcd, the count ignores the limit and the filters. */
export function answerRange(database: Database, request: RangeRequest): Uint8Array {
  const { store } = database;
  const { changes } = store;
  const { keysOnly, limit } = request;
  const revision = request.revision > 0n ? Number(request.revision) : store.revision;
  if (request.key.length === 0) throw refusal('noKey');
  if (revision > store.revision) throw refusal('future');
  if (revision < store.compacted) throw refusal('compacted');

  const all = store.putsAt(request, revision);
  const found = request.countOnly ? all.subarray(0, 0) : selected(changes, all, request);
  const more = limit > 0n && found.length > limit;
  const puts = more ? found.subarray(0, Number(limit)) : found;
  const rest = { header: headerOf(database), more, count: BigInt(all.length) };
  const head = toBinary(RangeResponseSchema, create(RangeResponseSchema, rest));
  const size = puts.reduce((sum, put) => sum + fieldSize(changes.encodedSize(put, keysOnly)), head.length);
  refuseTooLarge(size);
  const writer = new MessageWriter(size);
  writer.append(head, 0, head.length);
  for (const put of puts) {
    writer.field(KVS, changes.encodedSize(put, keysOnly));
    changes.write(writer, put, keysOnly);
  }
  return writer.bytes;
}

/** Applies the request's filters, and then its order. */
function selected(changes: Changes, all: Uint32Array, request: RangeRequest): Uint32Array {
  const bounds = [
    ['modRevision', request.minModRevision, request.maxModRevision],
    ['createRevision', request.minCreateRevision, request.maxCreateRevision],
  ] as const;
  let puts = all;
  for (const [name, min, max] of bounds) {
    if (min === 0n && max === 0n) continue;
    puts = puts.filter((put) => {
      const revision = changes.figure(put, name);
      return revision >= min && (max === 0n || revision <= max);
    });
  }
  const sign = request.sortOrder === Order.DESCEND ? -1 : 1;
  const { sortTarget } = request;
  if (sortTarget === Target.KEY) return sign < 0 ? puts.slice().reverse() : puts;
  if (sortTarget === Target.VALUE) {
    refuseTooLarge(puts.reduce((sum, put) => sum + changes.encodedSize(put, false), 0));
    return sortedBy(
      puts,
      (put) => changes.value(put),
      (one, other) => sign * one.compare(other),
    );
  }
  return sortedBy(
    puts,
    (put) => Number(changes.figure(put, SORTED_BY[sortTarget])),
    (one, other) => sign * (one - other),
  );
}

function sortedBy<T>(puts: Uint32Array, read: (put: number) => T, compare: (one: T, other: T) => number) {
  const pairs = Array.from(puts, (put) => ({ put, by: read(put) }));
  pairs.sort((one, other) => compare(one.by, other.by));
  return Uint32Array.from(pairs, ({ put }) => put);
}
