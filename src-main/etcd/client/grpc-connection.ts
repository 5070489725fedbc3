import type { ClientHttp2Session } from 'node:http2';
import type {
  DescMessage,
  DescMethod,
  DescMethodBiDiStreaming,
  DescMethodServerStreaming,
  DescMethodUnary,
  Message,
  MessageShape,
} from '@bufbuild/protobuf';
import { create, isMessage, toBinary } from '@bufbuild/protobuf';
import type { ClientDuplexStream, ClientReadableStream, ServiceError } from '@grpc/grpc-js';
import { Client, connectivityState, logVerbosity, Metadata, setLogVerbosity, status } from '@grpc/grpc-js';
import type { Address } from '@shared/contract/connections';
import { asBuffer } from '../../base/bytes/buffer';
import { enqueueFairly } from '../../base/scheduling/fair-queue';
import { whenIdle } from '../../base/scheduling/when-idle';
import { errorText, Failure } from '../../base/failure';
import type { Disposable } from '../../base/lifecycle';
import { Listeners } from '../../base/listeners';
import { type DialTarget, dialTarget } from '../endpoint';
import { isNotPermitted, markEarly, ranOutOfTime } from '../failures';
import { outOfNamespace } from '../namespace/answers';
import { intoNamespace } from '../namespace/requests';
import { addressFor, type Way } from '../way';
import { mayDiverge } from '../divergent-txn';
import { TxnRequestSchema } from '../gen/kv_pb';
import { Maintenance } from '../gen/maintenance_pb';
import { rpcPath, writes } from '../rpcs';
import type { Security } from '../tls/security';
import { answerOf } from './answer';
import { grpcOptions } from './grpc-options';
import { grpcTarget } from './grpc-target';
import { CLOSING_MS, DIAL_MS, MAX_BYTES, ON_DATA, ON_SESSION, patchGrpc } from './grpc-patches';
import { FailedDials } from './dials/failed-dials';
import { replacementFor } from './dials/hung';
import { leaderStateIn } from './dials/leaderless';
import { type AdaptiveTimeouts, MAX_EXTENDED_MS, type Traffic } from '../adaptive-timeouts';

const { CONNECTING, IDLE, READY, TRANSIENT_FAILURE } = connectivityState;
patchGrpc();
// Failed calls report their own errors, so gRPC need not print them.
if (!process.env['GRPC_VERBOSITY']) setLogVerbosity(logVerbosity.NONE);

/** How to reach an endpoint, how to verify its server, and what may be sent to it. */
export interface GrpcConnectionOptions {
  readonly security: Security;
  readonly way?: Way | undefined;
  readonly isReadOnly: () => boolean;
  readonly namespace: Uint8Array;
  /** How long a dial may take. Milliseconds. */
  readonly dialMs: number;
  /** See `AdaptiveTimeouts.pingMs`. */
  readonly pingMs: number;
  readonly traffic?: Traffic | undefined;
}

/** Fields of a call besides its request. */
export interface CallFields {
  readonly token: string | null;
  readonly needsLeader: boolean;
  readonly maxBytes?: number | undefined;
}

/** A longer answer waits for its turn to be decoded: it can have so many fields that it takes milliseconds. Bytes. */
const AT_ONCE = 8192;
/** A request that fits into one frame cannot be overtaken on its way to the server. Bytes. */
const ONE_FRAME = 16_000;
/** A server that says "deadline exceeded" sooner than this has not waited for anything. Milliseconds. */
const EARLY_MS = 1000;

/**
 * The gRPC connection to one endpoint. Only this class dials endpoints for calls, and only it sends calls. Dials
 * at the first call, and at the next one after a lost connection or a failed dial. It never dials without a call. After
 * a dial that failed it rests as `Backoff` says, and calls fail with the error of that dial meanwhile. Fails with
 * BAD_INPUT when `endpoint` is not an endpoint's URL. Checks every call first: on a read-only connection, a call that
 * writes fails with READ_ONLY.
 */
export class GrpcConnection implements Disposable {
  readonly #endpoint: string;
  readonly #dial: DialTarget;
  readonly #options: GrpcConnectionOptions;
  readonly #lost = new Listeners();
  readonly #dials = new FailedDials();
  readonly #sessions = new WeakMap<Client, ClientHttp2Session>();
  /** Includes sessions that received a GOAWAY, until they close. */
  readonly #unclosed = new Set<ClientHttp2Session>();
  /** After a dial that failed, it only repeats that error: gRPC does not dial again by itself. */
  #client: Client;
  /** Where to dial; null until `prepare` has found out. */
  #address: Address | null;
  #receivedAt = -Infinity;
  #movedBytes = 0;
  /** The send time of the newest answered call. */
  #answeredUpTo = -Infinity;
  #closed = false;

  constructor(endpoint: string, options: GrpcConnectionOptions) {
    this.#endpoint = endpoint;
    this.#dial = dialTarget(endpoint);
    this.#options = options;
    this.#address = options.way || options.security.load ? null : this.#dial.address;
    this.#client = this.#open();
    this.#watch(this.#client);
  }

  /** The time since a part of any answer arrived, or a long request was on its way. Milliseconds. */
  get silentMs(): number {
    return performance.now() - this.#receivedAt;
  }

  /** How many calls the server allows at a time. Infinity when that is unknown, or 0, which counts as a connection that hangs. */
  get maxStreams(): number {
    return this.#sessions.get(this.#client)?.remoteSettings.maxConcurrentStreams || Infinity;
  }

  /** Calls `listener` after the first period of `periodMs` in which next to no data has moved, for any call. */
  whenIdle(periodMs: number, listener: () => void): Disposable {
    return whenIdle(() => this.#movedBytes, periodMs, listener);
  }

  /**
   * Gets what a dial needs: the way's address, and certificates that are not files. Await it before a call; null when
   * there is nothing to wait for. Fails as the way or the certificates do.
   */
  prepare(): Promise<void> | null {
    const { way, security } = this.#options;
    if (!way && !security.load) return null;
    if (this.#client.getChannel().getConnectivityState(false) === READY) return null;
    return addressFor(this.#dial, this.#options).then((address) => {
      if (this.#closed || this.#address) return;
      this.#address = address;
      this.#use(this.#open());
    });
  }

  /** Fails with READ_ONLY unless the call may be sent. `request` is null for a client stream. */
  admit(method: DescMethod, request: Message | null): void {
    admit(this.#options.isReadOnly, method, request);
  }

  /**
   * For `extendsDeadline` see `CallOptions`. `late` is called when the time has run out, whichever error `done` then
   * gets. `done` gets neither an error nor an answer when the call is cancelled while its answer waits to be decoded.
   */
  unary<I extends DescMessage, O extends DescMessage>(
    method: DescMethodUnary<I, O>,
    request: MessageShape<I>,
    {
      deadlineMs,
      extendsDeadline,
      late,
      ...fields
    }: CallFields & {
      readonly deadlineMs: number;
      readonly extendsDeadline: boolean;
      readonly late?: () => void;
    },
    done: (error: ServiceError | null, answer?: MessageShape<O>) => void,
  ): { cancel(): void } {
    const { path, encode, decode } = this.#admitted(method, request);
    const client = this.#ready;
    // A call that waits for a dial keeps gRPC's deadline, whose error says whether the call was ever sent.
    const isExtended = extendsDeadline && client.getChannel().getConnectivityState(false) === READY;
    const deadline = Date.now() + (isExtended ? Math.max(deadlineMs, MAX_EXTENDED_MS) : deadlineMs);
    const [sentAt, sent] = [performance.now(), encode(request)];
    let [isLate, isCancelled, mayBeUnderWay] = [false, false, sent.length > ONE_FRAME];
    const take = (bytes: Buffer) => {
      const answer = tried(decode, bytes);
      if (answer instanceof Error) done(answer);
      else done(null, answer);
    };
    const told = (error: ServiceError | null, bytes?: Buffer) => {
      void waiting?.dispose();
      if (!error || isNotPermitted(error)) this.#answeredUpTo = Math.max(this.#answeredUpTo, sentAt);
      if (error && performance.now() - sentAt < Math.min(deadlineMs / 2, EARLY_MS)) markEarly(error);
      if (error && (isLate || ranOutOfTime(error))) late?.();
      if (error && isLate)
        done(Object.assign(error, { code: status.DEADLINE_EXCEEDED, waitedMs: performance.now() - sentAt }));
      else if (error || !bytes) done(error && this.#dials.reasonOf(error, this.#hasFailed));
      else if (bytes.length <= AT_ONCE) take(bytes);
      else enqueueFairly(this, () => (isCancelled ? done(null) : take(bytes)));
    };
    const call = client.makeUnaryRequest(
      path,
      () => sent,
      (bytes) => bytes,
      request,
      metadata(fields),
      { deadline },
      told,
    );
    const giveUp = () => {
      isLate = true;
      call.cancel();
    };
    call.on('metadata', () => (mayBeUnderWay = true));
    // The bytes of all calls count, because on a narrow link an answer also waits behind the others. But when a much later call was
    // answered before this answer has begun, the link is not to blame.
    const isOvertaken = () => !mayBeUnderWay && this.#answeredUpTo > sentAt + deadlineMs / 2;
    const waiting = isExtended
      ? whenIdle(() => (isOvertaken() ? 0 : this.#movedBytes), deadlineMs, giveUp)
      : null;
    return {
      cancel() {
        isCancelled = true;
        call.cancel();
      },
    };
  }

  /** Reads ahead by at most 16 answers; then the member waits for the caller. */
  receive<I extends DescMessage, O extends DescMessage>(
    method: DescMethodServerStreaming<I, O>,
    request: MessageShape<I>,
    fields: CallFields,
  ): ClientReadableStream<MessageShape<O>> {
    const { path, encode, decode } = this.#admitted(method, request);
    const call = this.#ready.makeServerStreamRequest(path, encode, decode, request, metadata(fields));
    return call.on('error', markEarly).on('error', (error) => this.#dials.learn(error));
  }

  stream<I extends DescMessage, O extends DescMessage>(
    method: DescMethodBiDiStreaming<I, O>,
    fields: CallFields,
  ): ClientDuplexStream<MessageShape<I>, MessageShape<O>> {
    const { path, encode, decode } = this.#admitted(method, null);
    const call = this.#ready.makeBidiStreamRequest(path, encode, decode, metadata(fields));
    return call.on('error', markEarly).on('error', (error: Error) => this.#dials.learn(error));
  }

  /** Calls `listener` each time an open connection is lost, which reveals a killed process at once. */
  onLost(listener: () => void): Disposable {
    return this.#lost.add(listener);
  }

  /**
   * Replaces the connection if it hangs while another one to the endpoint works; it then counts as lost. Call this when an
   * answer is late. Costs one HTTP/2 frame, and at most three dials if the server does not acknowledge it.
   */
  async replaceIfHung(timeouts: AdaptiveTimeouts): Promise<void> {
    const [client, bytesAt] = [this.#client, this.#receivedAt];
    const isSilent = () => !this.#closed && client === this.#client && bytesAt === this.#receivedAt;
    const isDialling = () => client.getChannel().getConnectivityState(false) === CONNECTING;
    const suspect = { isDialling, session: this.#sessions.get(client), isSilent };
    const other = await replacementFor(suspect, () => this.#open(), timeouts);
    if (other) this.#replace(other);
  }

  /**
   * Replaces the connection if its member has no leader while that of a new one has; it then counts as lost. Costs one dial and
   * at most two calls, each limited to `limitMs`. Never fails.
   */
  async replaceIfLeaderless(limitMs: number): Promise<void> {
    const [client, other] = [this.#client, this.#open()];
    const { status: method } = Maintenance.method;
    const request = create(method.input);
    const { path, encode, decode } = this.#admitted(method, request);
    const isInUse = () => !this.#closed && client === this.#client;
    const leaderStateOf = (asked: Client) =>
      new Promise((resolve) => {
        const [fields, deadline] = [metadata({ token: null, needsLeader: true }), Date.now() + limitMs];
        asked.makeUnaryRequest(path, encode, decode, request, fields, { deadline }, (error, answer) =>
          resolve(error ?? answer),
        );
      }).then(leaderStateIn);
    // The old one is asked last, because an election may have ended meanwhile.
    const isBetter =
      (await leaderStateOf(other)) === 'led' && isInUse() && (await leaderStateOf(client)) === 'leaderless';
    if (isBetter && isInUse()) this.#replace(other);
    else other.close();
  }

  dispose(): void {
    this.#closed = true;
    this.#lost.clear();
    this.#client.close();
    // gRPC waits for each stream to end, which never happens while the server hangs.
    for (const session of this.#unclosed) setTimeout(() => session.destroy(), CLOSING_MS).unref();
  }

  /** The gRPC client for a call. Creates a new one when the last dial has failed and the backoff is over. */
  get #ready(): Client {
    if (this.#hasFailed && this.#dials.hasRested) this.#use(this.#open());
    return this.#client;
  }

  #replace(client: Client): void {
    this.#dials.forget();
    this.#use(client);
    this.#lost.emit();
  }

  #use(client: Client): void {
    const last = this.#client;
    this.#client = client;
    this.#watch(client);
    this.#sessions.get(last)?.destroy();
    last.close();
  }

  get #hasFailed(): boolean {
    return this.#client.getChannel().getConnectivityState(false) === TRANSIENT_FAILURE;
  }

  #open(): Client {
    const { dialMs, pingMs, security, traffic } = this.#options;
    const to = grpcTarget(this.#dial, this.#address, security);
    const options = {
      ...grpcOptions,
      'grpc.keepalive_timeout_ms': pingMs,
      [DIAL_MS]: dialMs,
      [ON_DATA]: (bytes: number) => {
        this.#receivedAt = performance.now();
        this.#movedBytes += bytes;
        traffic?.moved(this.#endpoint);
      },
      [ON_SESSION]: (session: ClientHttp2Session) => {
        this.#sessions.set(client, session);
        this.#unclosed.add(session.once('close', () => this.#unclosed.delete(session)));
      },
      ...to.options,
    };
    const client: Client = new Client(to.target, to.credentials, options);
    return client;
  }

  #watch(client: Client): void {
    const channel = client.getChannel();
    const state = channel.getConnectivityState(false);
    channel.watchConnectivityState(state, Infinity, () => {
      if (this.#closed || client !== this.#client) return;
      this.#watch(client);
      if (state === READY) {
        this.#dials.forget();
        this.#lost.emit();
      }
      if (state === IDLE) this.#dials.begin();
      if (channel.getConnectivityState(false) === TRANSIENT_FAILURE) this.#dials.fail();
    });
  }

  /** Every call's definition for gRPC comes from here, so no call can bypass the guard. */
  #admitted<I extends DescMessage, O extends DescMessage>(
    method: DescMethod & { readonly input: I; readonly output: O },
    request: MessageShape<I> | null,
  ) {
    this.admit(method, request);
    const { namespace } = this.#options;
    const path = rpcPath(method);
    return {
      path,
      encode: (sent: MessageShape<I>) => asBuffer(toBinary(method.input, intoNamespace(namespace, sent))),
      decode: (bytes: Buffer) =>
        answerOf(method.output, outOfNamespace(namespace, path, plain(bytes)), request),
    };
  }
}

/** The guard of read-only connections: fails with READ_ONLY. It also stops what no caller may send; see `mayDiverge`. */
export function admit(isReadOnly: () => boolean, method: DescMethod, request: Message | null): void {
  if (!writes(method, request)) return;
  if (isReadOnly()) throw new Failure('READ_ONLY', { action: method.name });
  if (isMessage(request, TxnRequestSchema) && mayDiverge(request))
    throw new Error('This transaction could leave the members with different data.');
}

/** The answer, or the error that gRPC gives when it cannot decode one. */
function tried<T>(decode: (bytes: Buffer) => T, bytes: Buffer): T | ServiceError {
  try {
    return decode(bytes);
  } catch (error) {
    const details = `Response message parsing error: ${errorText(error)}`;
    return Object.assign(new Error(details), { code: status.INTERNAL, details, metadata: new Metadata() });
  }
}

function metadata({ token, needsLeader, maxBytes }: CallFields): Metadata {
  const fields = new Metadata();
  if (token !== null) fields.set('token', token);
  if (needsLeader) fields.set('hasleader', 'true');
  if (maxBytes !== undefined) fields.set(MAX_BYTES, String(Math.ceil(maxBytes)));
  return fields;
}

/** The same bytes as a plain Uint8Array: `slice` on it copies, which a Buffer's `slice` does not. */
function plain(bytes: Buffer): Uint8Array {
  return new Uint8Array(bytes.buffer, bytes.byteOffset, bytes.byteLength);
}
