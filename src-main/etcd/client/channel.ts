import { setTimeout as delay } from 'node:timers/promises';
import type {
  DescMessage,
  DescMethod,
  DescMethodBiDiStreaming,
  DescMethodServerStreaming,
  DescMethodUnary,
  MessageInitShape,
  MessageShape,
} from '@bufbuild/protobuf';
import { create, toBinary } from '@bufbuild/protobuf';
import { RateLimiter } from '../../base/rate-limiter';
import { Failure, isFailure } from '../../base/failure';
import type { Disposable } from '../../base/lifecycle';
import { ChannelUser } from '../auth/channel-user';
import { noTokens, type Tokens } from '../auth/token';
import { callFailure, isNotPermitted } from '../failures';
import { Auth } from '../gen/auth_pb';
import { Maintenance } from '../gen/maintenance_pb';
import { AdaptiveTimeouts, type Traffic } from '../adaptive-timeouts';
import { orCancelled } from '../signals';
import { subjectOf } from '../request-subject';
import { withCertificateUser } from '../tls/certificate-user';
import { TRY_MS } from '../tls/diagnosis';
import { plainSecurity, type Security } from '../tls/security';
import { dialTarget } from '../endpoint';
import type { Way } from '../way';
import { failUnsent, endpointAnswered } from '../retry-verdict';
import { checkOf } from './answer';
import type { ChannelCallOptions, OpenOptions } from './call-options';
import { Leaderless } from './dials/leaderless';
import { inTime } from './dials/in-time';
import { Lineage } from './lineage';
import { EtcdStream, type OpenStream, type StreamListener } from './stream';
import { GrpcConnection } from './grpc-connection';

export interface EtcdChannelOptions {
  /** Default deadline of calls, in milliseconds; etcdctl's default when omitted. */
  readonly deadlineMs?: number;
  /** Certificates for an `https` endpoint; when omitted, the system's CAs and no client certificate. */
  readonly security?: Security;
  /** The user of the calls; none when omitted. */
  readonly tokens?: Tokens;
  /** How to reach the endpoint; directly when omitted. */
  readonly way?: Way | undefined;
  /** Whether to refuse calls that write with READ_ONLY, before anything is sent. Asked at each write; never when omitted. */
  readonly isReadOnly?: () => boolean;
  /** The prefix that all keys have on the wire, and no caller sees; none when omitted. */
  readonly namespace?: Uint8Array;
  /** The round trip to assume until one is measured, in milliseconds; 0 when omitted. See `AdaptiveTimeouts`. */
  readonly roundTripMs?: number;
  /** Collects what answers reveal about the cluster; shared by the channels to one cluster. */
  readonly lineage?: Lineage;
  /** Records when data moves; shared by the channels to one cluster. */
  readonly traffic?: Traffic;
}

const DEFAULT_DEADLINE_MS = 5000;
/** After a burst of lost connections, calls wait a moment before each dial, and then share it. */
const LOSSES = { burst: 10, everyMs: 250 };

/**
 * Calls to one etcd endpoint, and to that member only. Dials at the first call and again after a lost connection.
 * Fails with BAD_INPUT when `endpoint` is not an endpoint's URL.
 */
export class EtcdChannel implements Disposable {
  /** Learns from each unary answer, and from `measure`. */
  readonly timeouts: AdaptiveTimeouts;
  readonly user: ChannelUser;
  readonly lineage: Lineage;
  readonly #grpc: GrpcConnection;
  readonly #deadlineMs: number;
  readonly #security: Security;
  readonly #way: Way | undefined;
  readonly #calls = new Set<{ cancel(): void }>();
  readonly #streams = new Set<OpenStream>();
  readonly #losses = new RateLimiter(LOSSES.burst, LOSSES.everyMs);
  readonly #leaderless = new Leaderless(() => this.#grpc.replaceIfLeaderless(this.timeouts.answerMs(TRY_MS)));
  #resting: Promise<unknown> | null = null;
  #measuring = false;
  #closed = false;

  constructor(
    readonly endpoint: string,
    {
      deadlineMs = DEFAULT_DEADLINE_MS,
      security = plainSecurity,
      tokens = noTokens,
      way,
      isReadOnly = () => false,
      namespace = new Uint8Array(),
      roundTripMs = 0,
      lineage = new Lineage(),
      traffic,
    }: EtcdChannelOptions = {},
  ) {
    this.timeouts = new AdaptiveTimeouts(roundTripMs);
    this.#grpc = new GrpcConnection(endpoint, {
      security,
      way,
      isReadOnly,
      namespace,
      traffic,
      dialMs: this.timeouts.measuringMs,
      pingMs: this.timeouts.pingMs,
    });
    this.#deadlineMs = deadlineMs;
    this.#security = security;
    this.#way = way;
    this.user = new ChannelUser(this, tokens, async (request, options) => {
      await this.#prepare(options);
      return this.#told(Auth.method.authenticate, request, options, null);
    });
    this.lineage = lineage;
    this.#grpc.onLost(() => {
      lineage.clusterIdentity.interrupt(endpoint);
      lineage.continuity.lost(endpoint);
      tokens.doubt(endpoint);
      if (this.#losses.spend() > 0)
        this.#resting ??= delay(LOSSES.everyMs).then(() => (this.#resting = null));
    });
  }

  /**
   * A unary call with a deadline. Without a connection it fails as soon as a dial has failed. Bytes in the answer
   * are views on the whole answer: copy what you keep. Fails with what `callFailure` makes of the error, and
   * READ_ONLY and OTHER_CLUSTER.
   */
  async unary<I extends DescMessage, O extends DescMessage>(
    method: DescMethodUnary<I, O>,
    request: MessageInitShape<I>,
    options: ChannelCallOptions = {},
  ): Promise<MessageShape<O>> {
    const message = create(method.input, request);
    this.#grpc.admit(method, message);
    const getToken = () => orCancelled(this.#token(options), options.unsent, method.name).catch(failUnsent);
    const token = await getToken();
    if (this.lineage.hasLeft(options))
      throw new Failure('OTHER_CLUSTER', { endpoint: this.endpoint, action: method.name });
    try {
      return await this.#once(method, message, options, token);
    } catch (error) {
      const renewable = options.anonymous !== true && this.user.renewAfter(error, token);
      if (!renewable) throw await this.#explain(error, method, message, options);
    }
    return this.#told(method, message, options, await getToken());
  }

  /**
   * Opens a stream that lives until `dispose` or until it ends, which the listener is told.
   * Fails with CANCELLED when `signal` or the end of the channel
   * comes first, with READ_ONLY, and as calls do when there is no token.
   */
  async stream<I extends DescMessage, O extends DescMessage>(
    method: DescMethodBiDiStreaming<I, O>,
    listener: StreamListener<MessageShape<O>, Failure>,
    { signal, subject = {}, anonymous = false, maxBytes, isLasting }: OpenOptions = {},
  ): Promise<EtcdStream<I>> {
    this.#grpc.admit(method, null);
    const token = await this.#token({ anonymous, ...(signal && { signal }) });
    if (this.#closed || signal?.aborted) throw new Failure('CANCELLED', { action: method.name });
    const limit = this.#grpc.maxStreams;
    if (isLasting && this.#streams.size + 1 >= limit)
      throw new Failure('NO_STREAM_LEFT', { endpoint: this.endpoint, limit });
    const call = this.#grpc.stream(method, { token, needsLeader: true, maxBytes });
    const failed = { endpoint: this.endpoint, method: method.name, subject, user: this.user.name };
    return new EtcdStream(method.input, call, this.#streams, {
      // gRPC decoded it with the method's output type.
      message: (answer) => listener.message(answer as MessageShape<O>),
      ended: (error) => {
        this.user.renewAfter(error, token);
        this.#leaderless.note(error);
        const failure = callFailure(error, { ...failed, deadlineMs: 0, cancelled: this.#closed });
        void this.#why(failure).then((explained) => listener.ended(explained));
      },
    });
  }

  /**
   * A server-streaming call, read at the caller's pace: at most 16 answers are read ahead, then the member waits.
   * Leaving the loop ends the call on both sides. Retries when only the token was refused. With `needsLeader` the
   * member ends the call when it loses its leader. Fails as `unary` does, but has no deadline; the answers before
   * a failure are incomplete.
   */
  async *receive<I extends DescMessage, O extends DescMessage>(
    method: DescMethodServerStreaming<I, O>,
    request: MessageInitShape<I>,
    options: Omit<ChannelCallOptions, 'deadlineMs' | 'extendsDeadline'> = {},
  ): AsyncGenerator<MessageShape<O>, void, undefined> {
    const message = create(method.input, request);
    this.#grpc.admit(method, message);
    for (let renewable = options.anonymous !== true; ; renewable = false) {
      const token = await this.#token(options);
      try {
        for await (const answer of this.#answers(method, message, options, token)) {
          renewable = false;
          yield answer;
        }
        return;
      } catch (error) {
        if (!(renewable && this.user.renewAfter(error, token)))
          throw await this.#explain(error, method, message, { ...options, deadlineMs: 0 });
      }
    }
  }

  /**
   * Measures the round trip again. Call this after a timeout: the link may now be slower than every timeout derived
   * from earlier answers, and then no ordinary call would succeed. Costs one call, which waits longer than any limit. A
   * connection that hangs is replaced meanwhile, if another one works. When the member answers, the token may be to
   * blame, so `signInHere` follows.
   */
  async measure(): Promise<void> {
    if (this.#measuring) return;
    this.#measuring = true;
    void this.#grpc.replaceIfHung(this.timeouts);
    const sentAt = performance.now();
    const options = { anonymous: true, deadlineMs: this.timeouts.measuringMs };
    try {
      await this.unary(Maintenance.method.status, {}, options);
    } catch (error) {
      // A refusal takes as long as an answer.
      if (!isFailure(error) || error.code === 'CANCELLED' || !endpointAnswered(error)) return;
    } finally {
      this.#measuring = false;
    }
    this.timeouts.measured(performance.now() - sentAt);
    void this.user.signInHere();
  }

  /** Calls `listener` each time an open connection is lost, which reveals a killed process at once. */
  onLost(listener: () => void): Disposable {
    return this.#grpc.onLost(listener);
  }

  /** See `GrpcConnection.silentMs`. */
  get silentMs(): number {
    return this.#grpc.silentMs;
  }

  /** See `GrpcConnection.whenIdle`. */
  whenIdle(periodMs: number, listener: () => void): Disposable {
    return this.#grpc.whenIdle(periodMs, listener);
  }

  /** Cancels all calls and closes the connection. */
  dispose(): void {
    if (this.#closed) return;
    this.#closed = true;
    for (const call of this.#calls) call.cancel();
    for (const stream of this.#streams) stream.fail(new Error('closed'));
    this.#grpc.dispose();
  }

  /** The token of a call, as soon as the call may be sent. */
  #token(options: ChannelCallOptions): Promise<string | null> {
    if (this.#resting) return this.#resting.then(() => this.#token(options));
    return this.#prepare(options)?.then(() => this.#signIn(options)) ?? this.#signIn(options);
  }

  /** See `GrpcConnection.prepare`. */
  #prepare({ signal, deadlineMs = this.#deadlineMs }: ChannelCallOptions): Promise<void> | null {
    const preparing = this.#grpc.prepare();
    return preparing && inTime(preparing, this.endpoint, deadlineMs, signal).catch(failUnsent);
  }

  #signIn(options: ChannelCallOptions): Promise<string | null> {
    if (options.anonymous === true) return Promise.resolve(null);
    const {
      deadlineMs = this.#deadlineMs,
      signInNeedsLeader = false,
      needsLeader = signInNeedsLeader,
    } = options;
    return this.user.token({ ...options, deadlineMs, needsLeader });
  }

  /** One attempt; fails with a failure. */
  async #told<I extends DescMessage, O extends DescMessage>(
    method: DescMethodUnary<I, O>,
    message: MessageShape<I>,
    options: ChannelCallOptions,
    token: string | null,
  ): Promise<MessageShape<O>> {
    try {
      return await this.#once(method, message, options, token);
    } catch (error) {
      throw await this.#explain(error, method, message, options);
    }
  }

  /** One attempt; fails with gRPC's own error. */
  #once<I extends DescMessage, O extends DescMessage>(
    method: DescMethodUnary<I, O>,
    message: MessageShape<I>,
    {
      signal,
      deadlineMs = this.#deadlineMs,
      extendsDeadline = false,
      needsLeader = false,
      maxBytes,
    }: ChannelCallOptions,
    token: string | null,
  ): Promise<MessageShape<O>> {
    return new Promise((resolve, reject) => {
      const fail = (error: unknown) => reject(toError(error));
      if (this.#closed || signal?.aborted) {
        fail(signal?.reason);
        return;
      }
      const cancel = () => call.cancel();
      const sentAt = performance.now();
      const asked = this.lineage.ask();
      const fields = {
        token,
        needsLeader,
        maxBytes,
        deadlineMs,
        extendsDeadline,
        late: () => void this.measure(),
      };
      const call = this.#grpc.unary(method, message, fields, (error, answer) => {
        signal?.removeEventListener('abort', cancel);
        this.#calls.delete(call);
        this.#leaderless.note(error ?? answer);
        if (answer === undefined || error !== null) {
          // etcd 3.5 refuses each Status to a user who is not root, so refusals may be the only samples of the round
          // trip.
          if (isNotPermitted(error)) this.timeouts.heard(performance.now() - sentAt);
          fail(error);
          return;
        }
        this.timeouts.heard(performance.now() - sentAt);
        const take = () => {
          this.lineage.heard(this.endpoint, asked, method, message, answer);
          resolve(answer);
        };
        const checking = checkOf(method.output, answer, signal);
        if (checking === null) take();
        else checking.then(() => (this.#closed ? fail(new Error('closed')) : take())).catch(fail);
      });
      this.#calls.add(call);
      signal?.addEventListener('abort', cancel);
    });
  }

  /** One attempt; fails with gRPC's own error. */
  async *#answers<I extends DescMessage, O extends DescMessage>(
    method: DescMethodServerStreaming<I, O>,
    message: MessageShape<I>,
    { signal, needsLeader = false }: ChannelCallOptions,
    token: string | null,
  ): AsyncGenerator<MessageShape<O>, void, undefined> {
    if (this.#closed || signal?.aborted) throw toError(signal?.reason);
    const call = this.#grpc.receive(method, message, { token, needsLeader });
    const cancel = () => call.cancel();
    // An error after the loop was left does not matter.
    call.on('error', () => undefined);
    this.#calls.add(call);
    signal?.addEventListener('abort', cancel);
    try {
      // gRPC decoded each answer with the method's output type.
      for await (const answer of call) yield answer as MessageShape<O>;
    } finally {
      signal?.removeEventListener('abort', cancel);
      this.#calls.delete(call);
      call.cancel();
    }
  }

  #explain<I extends DescMessage>(
    error: unknown,
    method: DescMethod & { readonly input: I },
    message: MessageShape<I>,
    { signal, deadlineMs = this.#deadlineMs, anonymous = false }: ChannelCallOptions,
  ) {
    const failure = callFailure(error, {
      endpoint: this.endpoint,
      method: method.name,
      deadlineMs,
      cancelled: this.#closed || signal?.aborted === true,
      subject: subjectOf(message),
      user: anonymous ? null : this.user.name,
      bytes: toBinary(method.input, message).byteLength,
    });
    return this.#why(failure);
  }

  async #why(failure: Failure): Promise<Failure> {
    const ofWay = failure.code === 'ENDPOINT_UNREACHABLE' && this.#way?.problem(dialTarget(this.endpoint));
    if (ofWay) return new Failure(ofWay.code, ofWay.data, { cause: failure });
    const tryMs = this.timeouts.answerMs(TRY_MS);
    const explained = await this.#security.explain(this.endpoint, failure, this.#way, tryMs);
    const user = this.user.name === null ? this.#security.certificateUser : null;
    if (user === null) return explained;
    return withCertificateUser(explained, { endpoint: this.endpoint, user }, () => this.#lookUp(user));
  }

  /** Not `unary`, which would look the user up again when this call is refused, without end. */
  #lookUp(name: string): Promise<Failure | null> {
    const { userGet } = Auth.method;
    const call = {
      endpoint: this.endpoint,
      method: userGet.name,
      deadlineMs: this.#deadlineMs,
      cancelled: false,
    };
    return this.#once(userGet, create(userGet.input, { name }), {}, null).then(
      () => null,
      (error: unknown) => callFailure(error, call),
    );
  }
}

function toError(error: unknown): Error {
  return error instanceof Error ? error : new Error(String(error));
}
