import type { CallListener, Outcome } from '../grpc/grpc-connection';
import type { MessageStart } from '../grpc/message-start';
import { Call, type CallContext, endUnanswered, OK } from './call';
import { now } from './clock';
import { keyIn, NO_SUBJECT, revisionIn } from './subject';
import type { Watch } from './traffic-log';

// The fields of WatchRequest, WatchCreateRequest and WatchResponse.
const REQUEST = { create: 1, cancel: 2 };
const CREATE = { key: 1, rangeEnd: 2, startRevision: 3, filters: 5, id: 7 };
const ANSWER = { id: 2, created: 3, canceled: 4, compactRevision: 5, cancelReason: 6, fragment: 7 };
/** By the numbers of FilterType. */
const FILTERS = ['put', 'delete'] as const;
/** The watch ID of the answer to a request for progress. */
const ALL_WATCHES = -1n;
/** The status that etcd's own client gives a watch that was refused. */
const FAILED_PRECONDITION = 9;

interface Requested {
  readonly watch: Watch;
  readonly call: Call;
  /** 0 when etcd is to choose. */
  readonly chosenId: bigint;
}

/** Follows the watches of one Watch stream. */
export class WatchStream implements CallListener {
  readonly #context: CallContext;
  /** etcd confirms them in this order. */
  readonly #requested: Requested[] = [];
  readonly #confirmed = new Map<bigint, Watch>();

  constructor(context: CallContext) {
    this.#context = context;
  }

  request(message: MessageStart): void {
    const create = message.inside(REQUEST.create);
    if (create) this.#create(create);
    const id = message.inside(REQUEST.cancel)?.int64(1);
    if (id === undefined) return;
    const early = () => this.#requested.find(({ chosenId }) => chosenId === id)?.watch;
    this.#end(this.#confirmed.get(id) ?? early(), 'client');
    this.#confirmed.delete(id);
  }

  answer(message: MessageStart): void {
    const id = message.int64(ANSWER.id);
    if (message.flag(ANSWER.created)) this.#confirm(id, message);
    else if (message.flag(ANSWER.canceled)) {
      this.#end(this.#confirmed.get(id), message.flag(ANSWER.compactRevision) ? 'compaction' : 'server');
      this.#confirmed.delete(id);
    } else if (!message.flag(ANSWER.fragment)) {
      // A client gets a revision only with its last fragment.
      const revision = revisionIn(message);
      for (const watch of id === ALL_WATCHES ? this.#confirmed.values() : [this.#confirmed.get(id)]) {
        if (!watch) continue;
        watch.lastRevision = revision;
        this.#context.log.watchChanged(watch);
      }
    }
  }

  end(outcome: Outcome, isByClient: boolean): void {
    const by = isByClient ? 'client' : outcome.status === OK.status ? 'server' : 'lost';
    for (const watch of this.#confirmed.values()) this.#end(watch, by);
    for (const { watch } of this.#requested) this.#end(watch, by);
    const calls = this.#requested.map(({ call }) => call);
    endUnanswered(this.#context, { method: 'Watch', calls }, { outcome, isByClient });
  }

  #create(request: MessageStart): void {
    const { log, connection } = this.#context;
    const [key, rangeEnd] = [keyIn(request, CREATE.key), keyIn(request, CREATE.rangeEnd)];
    const call = new Call(this.#context, 'Watch', { ...NO_SUBJECT, key, rangeEnd: rangeEnd || null });
    const filters = request.enums(CREATE.filters);
    const watch: Watch = {
      id: log.newId(),
      connection,
      key,
      rangeEnd,
      startRevision: String(request.int64(CREATE.startRevision)),
      filters: FILTERS.filter((_, number) => filters.includes(number)),
      requestedAt: call.startedAt,
      createdRevision: null,
      lastRevision: null,
      end: null,
    };
    this.#requested.push({ watch, call, chosenId: request.int64(CREATE.id) });
    log.watchChanged(watch);
  }

  #confirm(id: bigint, answer: MessageStart): void {
    const requested = this.#requested.shift();
    if (!requested) return;
    const { watch, call } = requested;
    call.answer(answer);
    if (answer.flag(ANSWER.canceled)) {
      call.end({ status: FAILED_PRECONDITION, message: answer.bytes(ANSWER.cancelReason).toString() });
      this.#end(watch, 'server');
      return;
    }
    call.end(OK);
    if (watch.end) return;
    watch.createdRevision = revisionIn(answer);
    this.#confirmed.set(id, watch);
    this.#context.log.watchChanged(watch);
  }

  #end(watch: Watch | undefined, by: NonNullable<Watch['end']>['by']): void {
    if (!watch || watch.end) return;
    watch.end = { at: now(), by };
    this.#context.log.watchChanged(watch);
  }
}
