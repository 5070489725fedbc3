import { unescape } from 'node:querystring';
import { FrameReader } from './frames';
import { type Headers, timeoutOf } from './headers';
import type { MessageStart } from './message-start';
import { MessageReader } from './messages';

/** Enough for the keys of a request. Bytes. */
const REQUEST_BYTES = 8192;
/** Enough for an answer's header, and a watch's reason to cancel. Bytes. */
const ANSWER_BYTES = 512;
const MAX_MESSAGE_LENGTH = 300;

const [CANCELLED, UNKNOWN, DEADLINE_EXCEEDED, INTERNAL, UNAVAILABLE] = [1, 2, 4, 13, 14];
/** The status that a client makes of the code of a reset: REFUSED_STREAM and CANCEL. Any other is INTERNAL. */
const STATUS_OF_RESET: Readonly<Record<number, number>> = { 7: UNAVAILABLE, 8: CANCELLED };
/** A client starts its clock a little before its call arrives here, so its deadline seems to come early. */
const DEADLINE_SHARE = 0.9;

/** How a call ended, as its client sees it. */
export interface Outcome {
  /** gRPC's status. Without one, the client has `cancelled` the call, or its connection was `lost`. */
  readonly status: number | 'cancelled' | 'lost';
  readonly message: string | null;
}

/** Follows one call. */
export interface CallListener {
  request(message: MessageStart): void;
  answer(message: MessageStart): void;
  /** `isByClient` tells whether the client gave the call up, or closed its connection. */
  end(outcome: Outcome, isByClient: boolean): void;
}

/** Called for each call that begins. Returns null for one that is not to be followed. */
type BeginCall = (headers: Headers) => CallListener | null;

interface Stream {
  readonly listener: CallListener;
  readonly requests: MessageReader;
  readonly answers: MessageReader;
  /** By the monotonic clock. Milliseconds. */
  readonly deadline: number;
}

/** Follows the calls on an HTTP/2 connection, from the bytes of both sides. */
export class GrpcConnection {
  /** Who first announced the end of the connection. */
  leaving: 'client' | 'node' | null = null;
  readonly #begin: BeginCall;
  readonly #streams = new Map<number, Stream>();
  #lastStream = 0;

  /** For the client's bytes after the preface. */
  readonly requests = new FrameReader({
    headers: (id, headers) => this.#open(id, headers),
    data: (id, bytes, start, end) => this.#streams.get(id)?.requests.read(bytes, start, end),
    reset: (id) => this.#end(id, 'cancelled', { isByClient: true }),
    goAway: () => (this.leaving ??= 'client'),
  });

  /** For the node's bytes. */
  readonly answers = new FrameReader({
    headers: (id, { 'grpc-status': status = UNKNOWN, 'grpc-message': message }, isLast) => {
      if (isLast) this.#end(id, Number(status), { message });
    },
    data: (id, bytes, start, end) => this.#streams.get(id)?.answers.read(bytes, start, end),
    reset: (id, code) => this.#end(id, STATUS_OF_RESET[code] ?? INTERNAL),
    goAway: (lastStream) => {
      this.leaving ??= 'node';
      for (const id of this.#streams.keys()) if (id > lastStream) this.#end(id, 'lost');
    },
  });

  constructor(begin: BeginCall) {
    this.#begin = begin;
  }

  /** Ends the calls that are still open. */
  close(isByClient: boolean): void {
    for (const id of this.#streams.keys()) this.#end(id, 'lost', { isByClient });
  }

  #open(id: number, headers: Headers): void {
    if (id <= this.#lastStream) return;
    this.#lastStream = id;
    const listener = this.#begin(headers);
    if (!listener) return;
    this.#streams.set(id, {
      listener,
      requests: new MessageReader(REQUEST_BYTES, (message) => listener.request(message)),
      answers: new MessageReader(ANSWER_BYTES, (message) => listener.answer(message)),
      deadline: performance.now() + timeoutOf(headers) * DEADLINE_SHARE,
    });
  }

  #end(
    id: number,
    status: Outcome['status'],
    { message, isByClient = false }: { message?: string | undefined; isByClient?: boolean } = {},
  ): void {
    const stream = this.#streams.get(id);
    if (!stream) return;
    this.#streams.delete(id);
    // Neither side sends a status when a deadline passes: each only resets the stream.
    const isOverdue = (isByClient || status === CANCELLED) && performance.now() >= stream.deadline;
    const text = message && !isOverdue ? unescape(message).slice(0, MAX_MESSAGE_LENGTH) : null;
    // A client that has announced its end has given up its streams.
    const isGivenUp = isByClient || this.leaving === 'client';
    stream.listener.end({ status: isOverdue ? DEADLINE_EXCEEDED : status, message: text }, isGivenUp);
  }
}
