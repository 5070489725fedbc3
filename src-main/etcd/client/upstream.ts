import { isDeepStrictEqual } from 'node:util';
import type { FailureValue } from '@shared/contract/base/failures';
import { isAccessDenied } from '@shared/contract/base/refusals';
import { Backoff } from '../../base/scheduling/backoff';
import { type Failure, isFailure } from '../../base/failure';
import type { Disposable } from '../../base/lifecycle';
import { pause } from '../../base/live';
import { Maintenance } from '../gen/maintenance_pb';
import { truncated } from '../../base/bytes/truncate';
import type { AdaptiveTimeouts } from '../adaptive-timeouts';
import { endpointAnswered } from '../retry-verdict';
import type { EtcdChannel } from './channel';
import { identify } from './identify';

/** The health of an endpoint, as the client's calls have seen it. */
export interface EndpointHealth {
  readonly endpoint: string;
  /** `unknown` until the first call. */
  readonly state: 'unknown' | 'answers' | 'fails';
  /** Why it fails; null when it does not fail. */
  readonly failure: FailureValue | null;
}

/** On a link without delay, a member that does not answer a probe within this time counts as hung. Milliseconds. */
const PROBE_MS = 1000;
/** After a call has timed out, the other endpoints get a head start for a while. Milliseconds. */
const LATE = { forMs: 600_000, headStartMs: 250 };
/** Probes are sent without a user, which would cost an extra call. */
const probeOptions = { needsLeader: true, anonymous: true };

/** One of the endpoints that a client chooses from: its channel, and its health as seen by calls. */
export class Upstream implements Disposable {
  readonly #clock: () => number;
  readonly #changed: () => void;
  readonly #lost: Disposable;
  #health: EndpointHealth;
  readonly #losses: Backoff;
  readonly #ended = new AbortController();
  #answeredAt = -Infinity;
  #late: { readonly action: string; readonly until: number } | null = null;
  #version = '';
  #isLearner = false;
  #probesWithoutLeader = 0;
  /** Whether a probe is already scheduled after a lost connection. */
  #isResting = false;
  #probe: Promise<boolean> | null = null;

  constructor(
    readonly channel: EtcdChannel,
    clock: () => number,
    changed: () => void,
    private readonly isAlone = () => false,
  ) {
    this.#clock = clock;
    this.#changed = changed;
    this.#losses = new Backoff(clock);
    this.#health = { endpoint: channel.endpoint, state: 'unknown', failure: null };
    // A probe follows each lost connection, so that the health shown is right even while no calls are made.
    this.#lost = channel.onLost(() => {
      // Another server may answer on the next connection.
      this.#answeredAt = -Infinity;
      void this.#lookAfter();
    });
  }

  get endpoint(): string {
    return this.channel.endpoint;
  }

  get timeouts(): AdaptiveTimeouts {
    return this.channel.timeouts;
  }

  /** See `AdaptiveTimeouts.gapMs`. */
  get gapMs(): number {
    return this.timeouts.gapMs(this.isAlone());
  }

  get health(): EndpointHealth {
    return this.#health;
  }

  /** The version of its etcd, such as 3.6.14; empty until it reports one. */
  get version(): string {
    return this.#version;
  }

  /** How many of the latest probes in a row got a status that names no leader. A member refuses such a probe, but a proxy does not. */
  get probesWithoutLeader(): number {
    return this.#probesWithoutLeader;
  }

  /** Whether its member is a learner, by its latest status. */
  get isLearner(): boolean {
    return this.#isLearner;
  }

  /** How long to wait for another endpoint once this one has answered a probe. Milliseconds. */
  get handicapMs(): number {
    return this.#late && this.#clock() < this.#late.until ? LATE.headStartMs + this.timeouts.roundTripMs : 0;
  }

  /** A call has timed out. The endpoint has a handicap for ten minutes, or until it answers such a call. */
  noteLate(action: string): void {
    this.#late = { action, until: this.#clock() + LATE.forMs };
  }

  noteOnTime(action: string): void {
    if (this.#late?.action === action) this.#late = null;
  }

  /** Whether it answered within the last `ms`, and has neither failed nor lost its leader since. */
  answeredWithin(ms: number): boolean {
    return this.#health.state === 'answers' && this.#clock() - this.#answeredAt <= ms;
  }

  /**
   * Asks whether the endpoint answers and knows a leader; concurrent callers share one call. `false` means a
   * member without a leader. Costs a member almost nothing and needs no quorum. Fails within a second, over a slow
   * link within a few round trips, and behind long answers within 6 minutes.
   */
  probe(): Promise<boolean> {
    this.#probe ??= this.#ask().finally(() => (this.#probe = null));
    return this.#probe;
  }

  /** Makes a call on its channel and updates the health from the outcome. */
  async call<T>(run: (channel: EtcdChannel) => Promise<T>): Promise<T> {
    try {
      const answer = await run(this.channel);
      this.#answered();
      return answer;
    } catch (error) {
      if (isFailure(error)) this.learn(error);
      throw error;
    }
  }

  /** Updates the health after a failed call. */
  learn(failure: Failure): void {
    // Neither says anything about the endpoint: such a call is cancelled or not even sent.
    if (failure.code === 'CANCELLED' || failure.code === 'READ_ONLY') return;
    // The caller that timed out may have had a shorter limit than the call itself.
    if (failure.code === 'DEADLINE_EXCEEDED') void this.channel.measure();
    // The call only waited behind other data. Marking the endpoint as failing would end its watches.
    if (failure.code === 'DEADLINE_EXCEEDED' && this.channel.silentMs < this.gapMs) return;
    if (endpointAnswered(failure)) this.#answered();
    else this.#failed(failure.value);
    // Such a member is probed before it gets another write, so that the write stays held and can be cancelled.
    if (failure.code === 'NO_LEADER') this.#answeredAt = -Infinity;
  }

  dispose(): void {
    this.#ended.abort();
    void this.#lost.dispose();
    this.channel.lineage.continuity.lost(this.endpoint);
    this.channel.dispose();
  }

  /** A server that drops each connection is not dialled in a loop. Only one probe waits, because its own loss starts the next. */
  async #lookAfter(): Promise<void> {
    if (this.#isResting) return;
    this.#isResting = true;
    await pause(this.#losses.next(), this.#ended.signal);
    this.#isResting = false;
    if (!this.#ended.signal.aborted) await this.probe().catch(() => undefined);
  }

  async #ask(): Promise<boolean> {
    try {
      const { version, isLearner, leader } = await this.call(() => this.#status());
      this.#version = truncated(version);
      this.#isLearner = isLearner;
      this.#probesWithoutLeader = leader === 0n ? this.#probesWithoutLeader + 1 : 0;
    } catch (error) {
      if (!isFailure(error) || !endpointAnswered(error)) throw error;
      // Newer servers show their status to users only, but they check for a leader before they check the
      // user.
      if (error.code === 'NO_LEADER') return false;
    }
    this.channel.user.signInAfterLoss();
    return true;
  }

  async #status() {
    try {
      return await statusOf(this.channel, this.gapMs);
    } catch (error) {
      if (isFailure(error) && isAccessDenied(error.code)) await this.#identify();
      throw error;
    }
  }

  /** Finds out who answers when the status is hidden. If a write may depend on that, this waits for it, and fails without an answer. */
  async #identify(): Promise<void> {
    const isNew = this.#answeredAt === -Infinity;
    const isNeeded = !this.isAlone() && (isNew || this.channel.lineage.clusterIdentity.hasTwins);
    const identified = identify(this.channel, { extendsDeadline: isNeeded });
    if (!isNeeded) return;
    const found = await identified;
    if (isFailure(found) && !endpointAnswered(found)) throw found;
  }

  #answered(): void {
    this.#answeredAt = this.#clock();
    this.channel.lineage.continuity.answered(this.endpoint);
    if (this.#health.state !== 'answers') this.#set({ ...this.#health, state: 'answers', failure: null });
  }

  #failed(failure: FailureValue): void {
    // A proxy keeps its connection while the members behind it are gone.
    this.channel.lineage.continuity.lost(this.endpoint);
    const { state, failure: old } = this.#health;
    if (state === 'fails' && isDeepStrictEqual(old, failure)) return;
    this.#set({ ...this.#health, state: 'fails', failure });
  }

  #set(health: EndpointHealth): void {
    this.#health = health;
    this.#changed();
  }
}

/** On a narrow link a probe waits behind the answer that is arriving, so it then gets a second try, which lasts as long as data arrives. */
async function statusOf(channel: EtcdChannel, gapMs: number) {
  const ask = (deadlineMs: number, extendsDeadline = false) =>
    channel.unary(Maintenance.method.status, {}, { ...probeOptions, deadlineMs, extendsDeadline });
  const limitMs = channel.timeouts.answerMs(PROBE_MS);
  try {
    return await ask(limitMs);
  } catch (error) {
    const isLate = isFailure(error) && error.code === 'DEADLINE_EXCEEDED';
    if (isLate && channel.silentMs <= limitMs / 2) return ask(channel.timeouts.measuringMs, true);
    if (isLate && gapMs > limitMs) return ask(gapMs, true);
    throw error;
  }
}
