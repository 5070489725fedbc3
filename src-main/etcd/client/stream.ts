import type { DescMessage, MessageInitShape, MessageShape } from '@bufbuild/protobuf';
import { create } from '@bufbuild/protobuf';
import type { ClientDuplexStream } from '@grpc/grpc-js';
import type { Disposable } from '../../base/lifecycle';
import { EventLoopYielder } from '../../base/scheduling/slices';

/** Receives what a stream sends. */
export interface StreamListener<Answer, Reason> {
  /** May return a promise: no message follows until that settles, and the server waits. */
  message(answer: Answer): void | Promise<void>;
  /** Called once with the reason why the stream ended, unless it was disposed of. */
  ended(reason: Reason): void;
}

/** The time slice that all streams share within one turn of the event loop; null before the first message. */
let slice: EventLoopYielder | null = null;

/** Small messages without a pause between them would hold the event loop for as long as they come. */
function inSlice(take: () => void | Promise<void>): Promise<void> | null {
  if (!slice) {
    slice = new EventLoopYielder();
    setImmediate(() => (slice = null));
  }
  const own = slice;
  return take() ?? (own.isDue ? own.yieldNow() : null);
}

export type OpenStream = Pick<EtcdStream<DescMessage>, 'fail'>;

/** A bidirectional call. `dispose`, the server or a lost connection ends it. */
export class EtcdStream<I extends DescMessage> implements Disposable {
  readonly #input: I;
  readonly #call: ClientDuplexStream<MessageShape<I>, unknown>;
  readonly #listener: StreamListener<unknown, unknown>;
  #ended = false;
  /** Settles when the listener has taken the last message. */
  #taking: Promise<void> | null = null;

  constructor(
    input: I,
    call: ClientDuplexStream<MessageShape<I>, unknown>,
    /** It is in this set until it ends or is disposed of. */
    private readonly open: Set<OpenStream>,
    listener: StreamListener<unknown, unknown>,
  ) {
    open.add(this);
    this.#input = input;
    this.#call = call;
    this.#listener = listener;
    // Node would read 16 messages ahead, each as large as an answer may be. gRPC has no option for that.
    Reflect.set(Reflect.get(call, '_readableState') as object, 'highWaterMark', 1);
    call.on('data', (answer: unknown) => {
      this.#taking = this.#ended ? null : inSlice(() => listener.message(answer));
      if (!this.#taking) return;
      call.pause();
      void this.#taking.finally(() => call.resume());
    });
    call.on('error', (error: unknown) => this.#end(error));
    // A stream that the server ends without an error has ended anyway.
    call.on('end', () => this.#end(new Error('EOF')));
  }

  send(request: MessageInitShape<I>): void {
    if (!this.#ended) this.#call.write(create(this.#input, request));
  }

  /** Ends the stream for an error that the server sent inside it, as if the server had ended it with that error. */
  fail(error: unknown): void {
    if (this.#ended) return;
    this.#call.cancel();
    this.#end(error);
  }

  /** Resolves when the listener has taken the last message that it got. */
  async dispose(): Promise<void> {
    this.#ended = true;
    this.open.delete(this);
    this.#call.cancel();
    // gRPC still opens a call that is cancelled just after it was made.
    setImmediate(() => this.#call.cancel());
    await this.#taking;
  }

  #end(error: unknown): void {
    if (this.#ended) return;
    this.#ended = true;
    this.open.delete(this);
    this.#listener.ended(error);
  }
}
