import type {
  DescMessage,
  DescMethod,
  DescMethodBiDiStreaming,
  DescMethodServerStreaming,
  DescMethodUnary,
  Message,
  MessageInitShape,
  MessageShape,
} from '@bufbuild/protobuf';
import { create, toBinary } from '@bufbuild/protobuf';
import type { FailureData } from '@shared/contract/base/failures';
import type { Disposable } from '../../base/lifecycle';
import { Listeners } from '../../base/listeners';
import type { Live } from '../../base/live';
import { LiveValue } from '../../base/live';
import type { Log } from '../../base/log';
import { Failure, isFailure } from '../../base/failure';
import { UserTokens } from '../auth/token';
import type { Reach } from './socket';
import { plainSecurity } from '../tls/security';
import { mayRepeat, writes } from '../rpcs';
import type { ClusterGroup } from '../cluster-identity';
import { orCancelled } from '../signals';
import { uploadMs } from './http2/uploads';
import { type AttemptContext, attempts, FRESH_MS } from './attempts';
import type { CallOptions, ChannelCallOptions, StreamOptions } from './call-options';
import { EtcdChannel } from './channel';
import type { Credentials } from './credentials';
import { type EndpointHealth, Upstream } from './upstream';
import { exchange, type ExchangeOptions } from './exchange';
import { HeldWrites } from './held-writes';
import { Lineage } from './lineage';
import { bestWithLeader } from './pick-upstream';
import { Retries } from './retries';
import { admit } from './grpc-connection';

export interface EtcdClientOptions {
  /** URLs such as `http://127.0.0.1:2379`, one for each member of one cluster. BAD_INPUT when one is not a URL. */
  readonly endpoints: readonly string[];
  /** Our identity and trusted CAs: see `openCredentials`. Neither when omitted, which suits plain endpoints. */
  readonly credentials?: Credentials;
  /** Whether it is known now that nobody leads; a write is then held. Never, when omitted. */
  readonly leaderLost?: () => boolean;
  /** The endpoints whose members are known to be out of the leader's reach. They are used only when no other member answers. */
  readonly cutOff?: () => readonly string[];
  readonly log: Log;
  /** Milliseconds, monotonic; for tests. */
  readonly clock?: () => number;
}

/** etcdctl's default, on a link without delay. Milliseconds. */
const DEADLINE_MS = 5000;
/** How often endpoints with the same member ID are asked in turn, to find out whether they are one member or two. */
const TURNS = 4;
/**
 * After `ClusterIdentity.onDoubt`, how long to wait for a new status from the members' own connections. Milliseconds.
 */
const DOUBT_MS = 1500;

/**
 * Calls to a cluster whose endpoints may be dead or hung. Each call goes to an endpoint that answers and knows a
 * leader. A read moves to another member when its member fails or hangs, within a second and a half. A write is held
 * while the cluster has no leader, or only one that is known to be dead. It is sent once, and only to an endpoint that
 * is known to answer; if its outcome cannot be known, it fails with OUTCOME_UNKNOWN. It goes only to the cluster and history that were
 * known when it began, unless its caller names another: an address may lead elsewhere meanwhile. When the endpoints turn out to be different clusters, nothing is sent
 * any more: every call fails with DIFFERENT_CLUSTERS until there are other endpoints.
 */
export class EtcdClient implements Disposable {
  /** The writes that wait for a leader. */
  readonly held = new HeldWrites();
  /** Which cluster the endpoints lead to, as told by all answers. */
  readonly lineage: Lineage;
  /** See `pinnedTo`. */
  readonly pinnedRevision: bigint | null = null;
  readonly #log: Log;
  readonly #clock: () => number;
  readonly #cutOff: () => readonly string[];
  readonly #health = new LiveValue<readonly EndpointHealth[]>([]);
  #endpoints: readonly string[] = [];
  #upstreams: readonly Upstream[] = [];
  readonly #attempting: AttemptContext;
  #credentials: Credentials | undefined;
  #current: Upstream | null = null;
  readonly #reconnected = new Listeners();
  readonly #redirected = new Listeners();
  readonly #clusters: Disposable;
  readonly #doubts: Disposable;
  readonly #moves: Disposable;
  #recheck: NodeJS.Timeout | undefined;
  #comparing: Promise<void> | null = null;
  #disposed = false;

  constructor(options: EtcdClientOptions) {
    const { endpoints, credentials, log, leaderLost = () => false } = options;
    const { clock = () => performance.now(), cutOff = () => [] } = options;
    this.#cutOff = cutOff;
    this.#clock = clock;
    this.#log = log;
    this.#credentials = credentials;
    this.lineage = credentials?.lineage ?? new Lineage();
    const pick: AttemptContext['pick'] = (picked) => this.pick(picked);
    this.#attempting = { pick, held: this.held, leaderLost, clock, retries: new Retries(log) };
    this.#clusters = this.lineage.clusters.onChange(() => this.#clustersChanged());
    this.#doubts = this.lineage.clusterIdentity.onDoubt(() => {
      clearTimeout(this.#recheck);
      this.#recheck = setTimeout(() => void this.check(), DOUBT_MS);
    });
    this.#moves = this.lineage.onMoved(() => {
      if (this.#upstreams.some((upstream) => this.#isSpare(upstream))) this.#startComparing();
    });
    this.setEndpoints(endpoints);
  }

  /** The health of each endpoint, in their order, as seen by calls. */
  get health(): Live<readonly EndpointHealth[]> {
    return this.#health;
  }

  get disposed(): boolean {
    return this.#disposed;
  }

  get endpoints(): readonly string[] {
    return this.#endpoints;
  }

  /** See `EtcdChannelOptions.namespace`. */
  get namespace(): Uint8Array {
    return this.#credentials?.namespace ?? new Uint8Array();
  }

  /** What reaches any address of the cluster as this client does: give it to `openSocket`, or to a channel without a user. */
  get reach(): Reach {
    return { security: this.#credentials?.security ?? plainSecurity, way: this.#credentials?.way };
  }

  /** A client that reaches the same cluster in the same way, as another user. The caller disposes of it. */
  asUser(name: string, password: string): EtcdClient {
    const credentials = { ...this.#credentials, ...this.reach, tokens: new UserTokens(name, password) };
    return new EtcdClient({ endpoints: this.#endpoints, credentials, log: this.#log });
  }

  /** The user that signs in with a password; null without one. */
  get passwordUser(): string | null {
    return this.#credentials?.tokens.user ?? null;
  }

  /** The user of the calls, by password or by certificate; null when they have none. */
  get user(): string | null {
    return this.passwordUser ?? this.certificateUser;
  }

  /** The user that the client certificate names when no user is given; null without such a certificate. */
  get certificateUser(): string | null {
    return this.#credentials?.security.certificateUser ?? null;
  }

  /**
   * Replaces the endpoints. Those that remain keep their connection; calls to removed ones fail as if the member
   * had gone.
   */
  setEndpoints(endpoints: readonly string[]): void {
    if (this.#disposed) return;
    this.#endpoints = [...new Set(endpoints)];
    this.lineage.keep(this.#endpoints);
    this.#dial(this.lineage.clusters.value ? [] : this.#endpoints);
    this.#redirected.emit();
  }

  /** Calls `listener` after each `setEndpoints` and each `reconnect`. */
  onRedirect(listener: () => void): Disposable {
    return this.#redirected.add(listener);
  }

  /**
   * Switches to another user or other trusted CAs: cancels calls in progress; watches resume on the new
   * connections. With `endpoints` it also forgets which clusters they lead to.
   */
  reconnect({ endpoints, credentials }: Partial<Pick<EtcdClientOptions, 'endpoints' | 'credentials'>>): void {
    if (this.#disposed) return;
    this.#dial([]);
    this.#credentials = credentials;
    if (endpoints) this.lineage.restart(endpoints);
    else for (const endpoint of this.#endpoints) this.lineage.clusterIdentity.interrupt(endpoint);
    this.setEndpoints(endpoints ?? this.#endpoints);
    this.#reconnected.emit();
  }

  /** Calls `listener` after each `reconnect`, when calls that were refused before may now be allowed. */
  onReconnect(listener: () => void): Disposable {
    return this.#reconnected.add(listener);
  }

  /**
   * A unary call with a deadline (default 5 s; more on slow links, for long writes and for long answers). Bytes in the answer are views on the whole
   * answer: copy what you keep. Fails with NO_ENDPOINT, or the only endpoint's failure, when none answers; NO_LEADER
   * for a read when the cluster has had none for 5 s, or until the deadline; LEARNER; OUTCOME_UNKNOWN for a write whose
   * outcome is not known; READ_ONLY for a write on a read-only connection; OTHER_CLUSTER; and with the server's own errors.
   */
  async call<I extends DescMessage, O extends DescMessage>(
    method: DescMethodUnary<I, O>,
    request: MessageInitShape<I>,
    {
      signal,
      unsent,
      heldAs,
      recheck,
      requestBytes,
      deadlineMs,
      extendsDeadline = deadlineMs === undefined,
      ...expected
    }: CallOptions = {},
  ): Promise<MessageShape<O>> {
    const { present } = this.lineage;
    const message = await orCancelled(this.#prepared(method, request, signal), unsent, method.name);
    deadlineMs ??= this.#deadlineMs();
    if (writes(method, message))
      deadlineMs += uploadMs(requestBytes ?? toBinary(method.input, message).length);
    const task = {
      action: method.name,
      read: mayRepeat(method),
      heldAs,
      recheck,
      deadlineMs,
      signal,
      unsent,
    };
    return attempts(this.#attempting, task, (upstream, attempt, leftMs) =>
      upstream.call((channel) =>
        channel.unary(method, message, {
          ...(writes(method, message) && present),
          ...expected,
          signal: attempt,
          unsent,
          deadlineMs: leftMs,
          extendsDeadline,
          needsLeader: true,
        }),
      ),
    );
  }

  /**
   * A unary call to the member at one of the endpoints, and to no other. Fails as the channel's `unary` does, and with
   * NOT_FOUND when there is no such endpoint.
   */
  async callAt<I extends DescMessage, O extends DescMessage>(
    endpoint: string,
    method: DescMethodUnary<I, O>,
    request: MessageInitShape<I>,
    {
      signal,
      deadlineMs,
      extendsDeadline = deadlineMs === undefined,
      needsLeader = false,
      ...expected
    }: ChannelCallOptions = {},
  ): Promise<MessageShape<O>> {
    const { present } = this.lineage;
    const message = await this.#prepared(method, request, signal);
    const upstream = this.upstreamAt(endpoint);
    const options = {
      ...(writes(method, message) && present),
      ...expected,
      ...(signal && { signal }),
      deadlineMs: deadlineMs ?? this.#deadlineMs(),
    };
    return upstream.call((channel) =>
      channel.unary(method, message, { ...options, extendsDeadline, needsLeader }),
    );
  }

  /** One of the endpoints, for a stream that must come from its member. NOT_FOUND, DIFFERENT_CLUSTERS. */
  upstreamAt(endpoint: string): Upstream {
    this.#refuseDivided();
    const upstream = this.#upstreams.find((each) => each.endpoint === endpoint);
    if (!upstream) throw new Failure('NOT_FOUND', { what: 'node', name: endpoint });
    return upstream;
  }

  /** Runs reads that need one endpoint. It waits for one and moves to another as `call` does, and fails in the same way. */
  readAtOne<T>(
    action: string,
    read: (upstream: Upstream, signal: AbortSignal) => Promise<T>,
    signal?: AbortSignal,
  ): Promise<T> {
    return attempts(this.#attempting, { action, read: true, deadlineMs: this.#deadlineMs(), signal }, read);
  }

  /** One request and its answer over a bidirectional call such as keep-alive. Fails as `call` does. */
  async exchange<I extends DescMessage, O extends DescMessage>(
    method: DescMethodBiDiStreaming<I, O>,
    request: MessageInitShape<I>,
    {
      signal,
      deadlineMs,
      extendsDeadline = deadlineMs === undefined,
      subject = {},
      ...expected
    }: ExchangeOptions = {},
  ): Promise<MessageShape<O>> {
    this.#admit(method, null);
    deadlineMs ??= this.#deadlineMs();
    const task = { action: method.name, read: mayRepeat(method), deadlineMs, signal };
    return attempts(this.#attempting, task, (upstream, attempt, leftMs) =>
      upstream.call(async (channel) => {
        if (this.lineage.hasLeft(expected))
          throw new Failure('OTHER_CLUSTER', { endpoint: upstream.endpoint, action: method.name });
        return exchange(channel, method, request, {
          signal: attempt,
          deadlineMs: leftMs,
          extendsDeadline,
          subject,
        });
      }),
    );
  }

  /**
   * A server-streaming call to one member that answers and knows a leader: see the channel's `receive`. A broken
   * stream is not resumed on another member, because only the caller knows what it has received.
   */
  async *receive<I extends DescMessage, O extends DescMessage>(
    method: DescMethodServerStreaming<I, O>,
    request: MessageInitShape<I>,
    { signal }: StreamOptions = {},
  ): AsyncGenerator<MessageShape<O>, void, undefined> {
    const message = create(method.input, request);
    this.#admit(method, message);
    const upstream = await orCancelled(this.pick(), signal, method.name);
    try {
      yield* upstream.channel.receive(method, message, { needsLeader: true, ...(signal && { signal }) });
    } catch (error) {
      if (isFailure(error)) upstream.learn(error);
      throw error;
    }
  }

  /**
   * Picks an endpoint that answers and knows a leader: the last one used, if it answered within `freshMs` and is
   * not to be avoided; else the first to confirm it now. For streams, which then live on its channel.
   */
  async pick({ freshMs = FRESH_MS, avoid }: { freshMs?: number; avoid?: Upstream } = {}): Promise<Upstream> {
    this.#refuseDivided();
    const usable = this.#upstreams.filter((upstream) => !this.#isSpare(upstream));
    const [current, cutOff] = [usable.find((upstream) => upstream === this.#current), this.#cutOff()];
    const isWhole = ({ endpoint }: Upstream) => !cutOff.includes(endpoint);
    if (current && current !== avoid && isWhole(current) && current.answeredWithin(freshMs)) return current;
    const found = await bestWithLeader(usable, avoid, isWhole);
    // The probe's own answer may have shown different clusters, which has closed the upstream.
    this.#refuseDivided();
    // The endpoints may have been replaced meanwhile, or the answer has shown a twin.
    if (!this.#upstreams.includes(found) || this.#isSpare(found)) return this.pick({ freshMs });
    this.#current = found;
    return found;
  }

  /** How long to wait for an answer: `fastMs`, or longer when a member answers over a slow link. Milliseconds. */
  limitMs(fastMs: number): number {
    const answering = this.#upstreams.filter(({ health }) => health.state === 'answers');
    return Math.ceil(Math.max(fastMs, ...answering.map(({ timeouts }) => timeouts.answerMs(0))));
  }

  /** Probes every endpoint and waits until each has answered or failed: see `Upstream.probe`. */
  async check(): Promise<readonly EndpointHealth[]> {
    await Promise.all(this.#upstreams.map((upstream) => upstream.probe().catch(() => undefined)));
    return this.#health.value;
  }

  dispose(): void {
    this.#disposed = true;
    void this.#clusters.dispose();
    void this.#doubts.dispose();
    void this.#moves.dispose();
    clearTimeout(this.#recheck);
    for (const upstream of this.#upstreams) upstream.dispose();
  }

  #dial(endpoints: readonly string[]): void {
    const old = new Map(this.#upstreams.map((upstream) => [upstream.endpoint, upstream]));
    this.#upstreams = endpoints.map((endpoint) => old.get(endpoint) ?? this.#upstream(endpoint));
    for (const [endpoint, upstream] of old) if (!endpoints.includes(endpoint)) upstream.dispose();
    if (this.#current && !this.#upstreams.includes(this.#current)) this.#current = null;
    this.#publish();
  }

  #clustersChanged(): void {
    const divided = this.lineage.clusters.value !== null;
    this.#dial(divided ? [] : this.#endpoints);
    if (!divided) this.#reconnected.emit();
  }

  /** The request, once it may be sent. */
  async #prepared<I extends DescMessage>(
    method: DescMethod & { readonly input: I },
    request: MessageInitShape<I>,
    signal: AbortSignal | undefined,
  ): Promise<MessageShape<I>> {
    const message = create(method.input, request);
    this.#admit(method, message);
    if (writes(method, message)) await orCancelled(this.#allProbed(), signal, method.name);
    return message;
  }

  /**
   * Resolves when each endpoint has once answered or failed. A first write waits for that, since the endpoints might be
   * different clusters.
   */
  async #allProbed(): Promise<void> {
    if (this.#upstreams.length < 2) return;
    const unknown = this.#upstreams.filter(({ health }) => health.state === 'unknown');
    await Promise.all(unknown.map((upstream) => upstream.probe().catch(() => undefined)));
    await this.#comparing;
  }

  #isSpare({ endpoint }: Upstream): boolean {
    return this.lineage.clusterIdentity.isSpare(endpoint);
  }

  #startComparing(): void {
    this.#comparing ??= this.#compare().finally(() => (this.#comparing = null));
  }

  /** Asks endpoints that answer with one member ID in turn; `lineage` judges by their answers. */
  async #compare(): Promise<void> {
    for (let turn = 0; turn < TURNS; turn++) {
      for (const upstream of this.#upstreams) {
        if (upstream.health.state === 'answers') await upstream.probe().catch(() => undefined);
      }
    }
  }

  #refuseDivided(): void {
    const { value: clusters } = this.lineage.clusters;
    if (clusters) throw new Failure('DIFFERENT_CLUSTERS', { clusters: asData(clusters) });
  }

  /** Checked here, too, so that no member is even looked for. */
  #admit(method: DescMethod, request: Message | null): void {
    admit(() => this.#credentials?.isReadOnly?.() ?? false, method, request);
  }

  /** Long enough for the slowest of the endpoints, since any of them may take the call. */
  #deadlineMs(): number {
    return Math.max(DEADLINE_MS, ...this.#upstreams.map(({ timeouts }) => timeouts.callMs(DEADLINE_MS)));
  }

  #upstream(endpoint: string): Upstream {
    const channel = new EtcdChannel(endpoint, { ...this.#credentials, lineage: this.lineage });
    return new Upstream(
      channel,
      this.#clock,
      () => this.#publish(),
      () => this.#upstreams.length === 1,
    );
  }

  #publish(): void {
    this.#health.value = this.#upstreams.map((upstream) => upstream.health);
    if (this.lineage.clusterIdentity.hasTwins) this.#startComparing();
  }
}

function asData(clusters: readonly ClusterGroup[]): FailureData<'DIFFERENT_CLUSTERS'>['clusters'] {
  return clusters.map(({ clusterId, endpoints }) => ({ clusterId, endpoints: [...endpoints] }));
}
