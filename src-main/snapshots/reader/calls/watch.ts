import { create, type MessageInitShape, toBinary } from '@bufbuild/protobuf';
import { Event_EventType, EventSchema } from '../../../etcd/gen/mvcc_pb';
import {
  type WatchCreateRequest,
  WatchCreateRequest_FilterType as Filter,
  type WatchRequest,
  WatchResponseSchema,
} from '../../../etcd/gen/watch_pb';
import { fieldSize, messageField, MessageWriter } from '../../../etcd/server/message-writer';
import { EVENTS } from '../../../etcd/watch/event-run';
import type { Database } from '../store/database';
import { firstWhere } from '../store/packed';
import type { Store } from '../store/store';
import { headerOf } from './header';

const NO_WATCH = -1n;
/** The numbers of the fields of an Event. */
const [KV, PREV_KV] = [2, 3];
/** A response ends at the first chance after this many bytes. */
const RESPONSE_BYTES = 2 ** 20;

/** Answers the requests of one watch stream. A watch gets all its events at once, because no more will come. */
export class WatchStream {
  #nextId = 0n;

  constructor(private readonly database: Database) {}

  *answer({ requestUnion: request }: WatchRequest): Generator<Uint8Array> {
    if (request.case === 'createRequest') yield* this.#watch(request.value);
    else if (request.case === 'cancelRequest')
      yield this.#response({ watchId: request.value.watchId, canceled: true });
    else if (request.case === 'progressRequest') yield this.#response({ watchId: NO_WATCH });
  }

  *#watch(request: WatchCreateRequest): Generator<Uint8Array> {
    const { store } = this.database;
    if (isEmptyRange(request)) {
      const cancelReason = 'mvcc: watcher range is empty';
      yield this.#response({ watchId: NO_WATCH, created: true, canceled: true, cancelReason });
      return;
    }
    const watchId = request.watchId || this.#nextId++;
    yield this.#response({ watchId, created: true });
    if (request.startRevision === 0n || request.startRevision > store.revision) return;
    if (request.startRevision < store.compacted) {
      yield this.#response({ watchId, canceled: true, compactRevision: BigInt(store.compacted) });
      return;
    }
    yield* this.#replay(watchId, request);
    // etcd would report its progress only minutes later. This tells the client at once that it has everything.
    if (request.progressNotify) yield this.#response({ watchId });
  }

  /** A response has whole revisions, unless the request allows fragments. */
  *#replay(watchId: bigint, request: WatchCreateRequest): Generator<Uint8Array> {
    const { store } = this.database;
    let events: Uint8Array[] = [];
    let [size, last] = [0, 0];
    for (const change of watchedChanges(store, request)) {
      const revision = store.changes.revision(change);
      const fragment = revision === last;
      if (size >= RESPONSE_BYTES && (!fragment || request.fragment)) {
        yield Buffer.concat([this.#response({ watchId, fragment }), ...events]);
        [events, size] = [[], 0];
      }
      const event = eventField(store, change, request.prevKv);
      events.push(event);
      size += event.length;
      last = revision;
    }
    if (size > 0) yield Buffer.concat([this.#response({ watchId }), ...events]);
  }

  #response(fields: MessageInitShape<typeof WatchResponseSchema>): Uint8Array {
    const response = create(WatchResponseSchema, { header: headerOf(this.database) });
    return toBinary(WatchResponseSchema, Object.assign(response, fields));
  }
}

function isEmptyRange({ key, rangeEnd }: WatchCreateRequest): boolean {
  const isOpen = rangeEnd.length === 1 && rangeEnd[0] === 0;
  return rangeEnd.length > 0 && !isOpen && Buffer.compare(key, rangeEnd) >= 0;
}

function* watchedChanges(store: Store, request: WatchCreateRequest): Generator<number> {
  const { changes } = store;
  const { from, to } = store.ranksOf(request);
  const first = firstWhere(0, changes.length, (change) => changes.revision(change) >= request.startRevision);
  for (let change = first; change < changes.length; change++) {
    const rank = store.rankOf(change);
    if (rank < from || rank >= to) continue;
    if (!request.filters.includes(changes.isDeletion(change) ? Filter.NODELETE : Filter.NOPUT)) yield change;
  }
}

/** A change as a field of a WatchResponse. As in etcd, it has no previous value where the revision before it is compacted. */
function eventField(store: Store, change: number, wantsPrevious: boolean): Uint8Array {
  const { changes } = store;
  const revision = changes.revision(change);
  const putField = (no: number, put: number) => {
    const size = changes.encodedSize(put, false);
    const writer = new MessageWriter(fieldSize(size));
    writer.field(no, size);
    changes.write(writer, put, false);
    return writer.bytes;
  };
  const own = changes.isDeletion(change) ? deletion(changes.key(change), revision) : putField(KV, change);
  const hasPast = wantsPrevious && revision > store.compacted;
  const previous = hasPast ? store.putAt(store.rankOf(change), revision - 1) : null;
  return messageField(EVENTS, previous === null ? own : Buffer.concat([own, putField(PREV_KV, previous)]));
}

function deletion(key: Uint8Array, revision: number): Uint8Array {
  const kv = { key, modRevision: BigInt(revision) };
  return toBinary(EventSchema, create(EventSchema, { type: Event_EventType.DELETE, kv }));
}
