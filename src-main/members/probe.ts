import { keepsStatus, type MemberRow } from '@shared/contract/members';
import { RateLimiter } from '../base/rate-limiter';
import { Backoff } from '../base/scheduling/backoff';
import { Failure } from '../base/failure';
import type { Disposable } from '../base/lifecycle';
import { EtcdChannel, type EtcdChannelOptions } from '../etcd/client/channel';
import { identify } from '../etcd/client/identify';
import { asFailure } from '../etcd/failures';
import { hexId } from '../etcd/ids';
import { MAX_EXTENDED_MS } from '../etcd/adaptive-timeouts';
import { endpointAnswered } from '../etcd/retry-verdict';
import { status } from '../etcd/calls/maintenance';
import { hiddenAlarmAt, listedAlarm } from './hidden-alarm';
import type { Clock, LatestCall } from './polling';
import { delayMs, FAST_CALLS, FAST_ENDPOINTS, FAST_MS, FastPollWindow } from './polling';
import type { Marks, ObservedEndpoint, Outcome } from './row';
import { emptyRow, isSettled, marked, named, nextRow } from './row';
import { memberStatus } from './status';

/** On a link without delay, a member that does not answer within this time counts as not answering. Milliseconds. */
const STATUS_DEADLINE_MS = 1000;

/** However long the interval is, a member in trouble is asked this often, and a new interval applies this soon. Milliseconds. */
const MAX_WAIT_MS = 2000;

/** What a probe needs from its owner. */
export interface ProbeOwner {
  readonly clock: Clock;
  readonly channelOptions: EtcdChannelOptions;
  /** Whether the endpoint is a node of this machine, which plain HTTP reaches directly. */
  readonly isLocal: boolean;
  /** Whether to ask only when told to. */
  readonly isManual?: boolean | undefined;
  /** How many endpoints it polls. */
  endpoints(): number;
  refreshMs(): number;
  /** How soon to ask again because of what is known of other members; null when there is no hurry. */
  hurriedMs(): number | null;
  /** Whether to leave out the regular call that is due. */
  isResting?(): boolean;
  /** The row changed. */
  changed(): void;
  /** The member behind `channel` answered. */
  answered(channel: EtcdChannel, row: MemberRow): void;
  /** The voter or proxy behind `channel` answered, but hides its status. */
  identified(channel: EtcdChannel): void;
}

/** Polls the status of one endpoint on its own schedule while the endpoint's process runs. */
export class MemberProbe implements Disposable {
  #row: MemberRow;
  #memberId = '';
  #channel: EtcdChannel | null = null;
  #timer: NodeJS.Timeout | undefined;
  #latest: LatestCall | null = null;
  #asking: Promise<void> | null = null;
  #askingAgain: Promise<void> | null = null;
  readonly #trouble: FastPollWindow;
  readonly #fastCalls: RateLimiter;
  readonly #hiddenAlarm: ReturnType<typeof hiddenAlarmAt | typeof listedAlarm>;
  /** When the answer that the row shows came, on the owner's clock, which nobody sets back. */
  #shownAt = -Infinity;
  /** Polls no earlier than that, on the owner's clock. */
  #restsUntil = 0;

  constructor(
    readonly url: string,
    private readonly owner: ProbeOwner,
  ) {
    this.#row = emptyRow(url);
    this.#trouble = new FastPollWindow(owner.clock, true);
    this.#fastCalls = new RateLimiter(FAST_CALLS.burst, FAST_CALLS.everyMs, owner.clock);
    this.#hiddenAlarm = owner.isLocal ? hiddenAlarmAt(url, owner.clock) : listedAlarm(owner.clock);
  }

  get row(): MemberRow {
    return this.#row;
  }

  /** The member that answered last, even if it hid its status; empty before the first. */
  get memberId(): string {
    return this.#memberId;
  }

  /** Null while the endpoint's process does not run. */
  get channel(): EtcdChannel | null {
    return this.#channel;
  }

  /** Starts or stops polling, depending on whether the endpoint's process runs. */
  update({ running }: ObservedEndpoint): void {
    if (running && !this.#channel) this.#open();
    else if (!running) this.#close();
  }

  rename(name: string): void {
    this.#set(named(this.#row, name));
  }

  mark(marks: Marks): void {
    this.#set(marked(this.#row, marks));
  }

  /** Asks once, now or right after the call under way; concurrent callers share that call. */
  ask(): Promise<void> {
    if (!this.#asking) return this.#ask();
    const again = () => {
      this.#askingAgain = null;
      return this.#ask();
    };
    this.#askingAgain ??= this.#asking.then(again, again);
    return this.#askingAgain;
  }

  /** Decides again when to ask next. */
  schedule(): void {
    clearTimeout(this.#timer);
    if (!this.#channel || this.#asking || this.owner.isManual) return;
    const fastMs = this.#trouble.isRecent ? FAST_MS : this.owner.hurriedMs();
    const now = this.owner.clock();
    const shares = this.owner.isLocal ? 1 : Math.max(1, this.owner.endpoints() / FAST_ENDPOINTS);
    const intervalMs = Math.min(this.owner.refreshMs(), isSettled(this.#row) ? Infinity : MAX_WAIT_MS);
    const delay = delayMs(this.#latest, now, fastMs && fastMs * shares, intervalMs);
    const poll = () => {
      if (fastMs === null && this.owner.isResting?.()) {
        this.#latest = { startedAt: this.owner.clock(), endedAt: this.owner.clock() };
        this.schedule();
        return;
      }
      if (fastMs !== null && !this.owner.isLocal)
        this.#restsUntil = this.owner.clock() + this.#fastCalls.spend();
      void this.ask();
    };
    this.#timer =
      delay > MAX_WAIT_MS
        ? setTimeout(() => this.schedule(), MAX_WAIT_MS)
        : setTimeout(poll, Math.max(delay, this.#restsUntil - now));
  }

  dispose(): void {
    clearTimeout(this.#timer);
    this.#channel?.dispose();
    this.#channel = null;
  }

  #open(): void {
    try {
      this.#channel = new EtcdChannel(this.url, this.owner.channelOptions);
    } catch (error) {
      this.#take({ kind: 'failed', failure: failureOf(error) });
      return;
    }
    const losses = new Backoff(this.owner.clock);
    this.#channel.onLost(() => this.#lost(losses));
    this.#latest = null;
    this.#restsUntil = 0;
    this.#trouble.restart();
    this.#take({ kind: 'started' });
    this.schedule();
  }

  /**
   * A lost connection often means a killed process, so this asks at once. A server that ends each connection would be
   * dialled a thousand times a second that way: one that is lost again soon is asked later and later.
   */
  #lost(losses: Backoff): void {
    const wait = losses.next();
    this.#restsUntil = this.owner.clock() + wait;
    if (wait === 0 && !this.owner.isManual) void this.ask();
    else this.schedule();
  }

  #close(): void {
    this.dispose();
    this.#take({ kind: 'not-running' });
  }

  #ask(): Promise<void> {
    clearTimeout(this.#timer);
    const channel = this.#channel;
    if (!channel) return Promise.resolve();
    const asking = this.#call(channel)
      .finally(() => {
        if (this.#asking === asking) this.#asking = null;
        // Polling continues after any outcome, even after a bug or a restart meanwhile.
        this.schedule();
      })
      .then((outcome) => {
        if (this.#channel !== channel) return;
        this.#take(outcome);
        if (outcome.kind === 'answered') this.owner.answered(channel, this.#row);
        this.schedule();
      });
    this.#asking = asking;
    return asking;
  }

  async #call(channel: EtcdChannel): Promise<Outcome> {
    const { clock } = this.owner;
    const startedAt = clock();
    try {
      return await this.#answerOf(channel);
    } catch (error) {
      const failure = failureOf(error);
      if (failure.code === 'NO_LEADER') return { kind: 'failed', failure, hidden: { hasLeader: false } };
      return {
        kind: 'failed',
        failure,
        hidden: keepsStatus({ failure }) ? await this.#revealed(channel) : undefined,
      };
    } finally {
      if (this.#channel === channel) this.#latest = { startedAt, endedAt: clock() };
    }
  }

  /** What a member reveals that has just refused its status. */
  async #revealed(channel: EtcdChannel): Promise<MemberRow['hidden']> {
    const [alarm, id] = await Promise.all([this.#hiddenAlarm(channel), identify(channel)]);
    if (id instanceof Failure) return { alarm, hasLeader: id.code === 'NO_LEADER' ? false : null };
    this.#memberId = hexId(id);
    this.owner.identified(channel);
    return id === 0n ? { alarm, hasLeader: null } : { alarm, hasLeader: true, memberId: this.#memberId };
  }

  /** On a narrow link, a status waits behind the connection's other calls. So it is asked again while their data moves. */
  async #answerOf(channel: EtcdChannel): Promise<Outcome> {
    const { clock, channelOptions, isLocal } = this.owner;
    for (const until = clock() + MAX_EXTENDED_MS; ;) {
      const [askedAt, deadlineMs] = [clock(), channel.timeouts.answerMs(STATUS_DEADLINE_MS)];
      try {
        const answer = await status(channel, { deadlineMs, signInNeedsLeader: true });
        return {
          kind: 'answered',
          status: memberStatus(answer),
          roundTripMs: clock() - askedAt,
          at: new Date(),
        };
      } catch (error) {
        // A call that fails at once has not waited behind anything.
        const hasWaited = clock() - askedAt >= STATUS_DEADLINE_MS;
        const silentMs = channelOptions.traffic?.silentMs(this.url) ?? Infinity;
        const isBusy =
          silentMs < Math.max(STATUS_DEADLINE_MS / 2, channel.timeouts.gapMs(this.owner.endpoints() === 1));
        if (isLocal || !hasWaited || !isBusy || endpointAnswered(asFailure(error)) || clock() > until)
          throw error;
      }
    }
  }

  #take(outcome: Outcome): void {
    const now = this.owner.clock();
    // Half of the interval, since a timer may fire a little early.
    const row = nextRow(this.#row, outcome, now - this.#shownAt < this.owner.refreshMs() / 2);
    if (outcome.kind === 'answered' && row !== this.#row) this.#shownAt = now;
    if (outcome.kind === 'answered') this.#memberId = outcome.status.memberId;
    this.#trouble.update(!isSettled(row));
    this.#set(row);
  }

  #set(row: MemberRow): void {
    if (row === this.#row) return;
    this.#row = row;
    this.owner.changed();
  }
}

/** Calls fail with failures only; anything else is a bug and is rethrown. */
function failureOf(error: unknown) {
  if (error instanceof Failure) return error.value;
  throw error;
}
