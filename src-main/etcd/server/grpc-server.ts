import { type DescMessage, type DescMethod, fromBinary, type MessageShape } from '@bufbuild/protobuf';
import { Server, ServerCredentials, type ServerDuplexStream, status } from '@grpc/grpc-js';
import { asBuffer } from '../../base/bytes/buffer';
import { errorText } from '../../base/failure';
import { rpcPath } from '../rpcs';

/** Ends a call with a gRPC status. Clients know etcd's errors by their texts. */
export class CallRefused extends Error {
  constructor(
    readonly code: keyof typeof status,
    message: string,
  ) {
    super(message);
  }
}

type Call = ServerDuplexStream<Buffer, Uint8Array>;
type Method<Input extends DescMessage> = DescMethod & { readonly input: Input };

/** Answers etcd's calls on a socket, without TLS. Answers are encoded messages. A call without a handler is UNIMPLEMENTED. */
export class GrpcServer {
  readonly #server = new Server();
  readonly #beforeAnswer: () => void;

  /** `beforeAnswer` runs when an answer is made and not yet sent. What it throws ends the call. */
  constructor(beforeAnswer: () => void) {
    this.#beforeAnswer = beforeAnswer;
  }

  /** Gives one answer to each request. The first handler of a method counts. */
  unary<Input extends DescMessage>(
    method: Method<Input>,
    answer: (request: MessageShape<Input>) => Uint8Array,
  ): void {
    this.stream(method, () => (request) => [answer(request)]);
  }

  /** `open` makes the handler of one call. Its answers are made at the client's pace, and the next request waits for them. */
  stream<Input extends DescMessage>(
    method: Method<Input>,
    open: () => (request: MessageShape<Input>) => Iterable<Uint8Array>,
  ): void {
    const serve = (call: Call) => {
      const answer = open();
      void this.#serve(call, (bytes) => answer(fromBinary<Input>(method.input, bytes)));
    };
    // On the wire, every kind of call is a stream in both directions.
    this.#server.register(rpcPath(method), serve, asBuffer, (bytes: Buffer) => bytes, 'bidi');
  }

  listen(socket: string): Promise<void> {
    return new Promise((resolve, reject) => {
      this.#server.bindAsync(`unix:${socket}`, ServerCredentials.createInsecure(), (error) =>
        error ? reject(error) : resolve(),
      );
    });
  }

  async #serve(call: Call, answer: (request: Buffer) => Iterable<Uint8Array>): Promise<void> {
    try {
      const requests: AsyncIterable<Buffer> = call.iterator({ destroyOnReturn: false });
      for await (const request of requests) {
        for (const bytes of answer(request)) {
          this.#beforeAnswer();
          if (!call.write(bytes)) await drained(call);
          if (call.cancelled) return;
        }
      }
      call.end();
    } catch (error) {
      const code = status[error instanceof CallRefused ? error.code : 'INTERNAL'];
      call.emit('error', { code, details: errorText(error) });
    }
  }
}

function drained(call: Call): Promise<void> {
  return new Promise((resolve) => {
    const done = () => {
      call.off('drain', done).off('close', done);
      resolve();
    };
    call.on('drain', done).on('close', done);
  });
}
