import { Failure, isFailure } from '../../base/failure';
import type { Disposable } from '../../base/lifecycle';
import type { Upstream } from '../client/upstream';
import { MAX_EXTENDED_MS } from '../adaptive-timeouts';
import type { ProxyGuard } from './proxy-guard';

/** The check interval, in milliseconds; the next three times are rounded to it. */
const STEP_MS = 1000;
/** After this much silence the stream is asked for a sign of life; if none comes, its member is checked. */
const ASK_AFTER_MS = 2000;
const DOUBT_AFTER_MS = 3000;
/** A member takes a watch within this time, or longer on a slow link. */
const CREATED_MS = 3000;
/** How long a watch that is behind waits on an idle connection, the first time. */
const STALLED_MS = 15_000;
/** A check that is this late shows that the app did not run meanwhile. */
const SLEPT_MS = 5000;
const DAY_MS = 86_400_000;

/** How often one watch has stalled. Each stall doubles the next wait, because the member may just be slow to send a large revision. */
export interface Stalls {
  count: number;
}

export interface WatchLivenessOptions {
  readonly upstream: Upstream;
  /** Null unless the endpoint is etcd's gRPC proxy. */
  readonly proxy: ProxyGuard | null;
  readonly stalls: Stalls;
  /** Asks the stream for a sign of life. */
  readonly ask: () => void;
  /** Makes a linearizable read. */
  readonly confirm: (signal: AbortSignal) => Promise<unknown>;
  readonly end: (failure: Failure) => void;
}

/**
 * Decides when a silent watch stream is dead. Usually it just has no events. It is dead when:
 *
 * - its member fails a probe, or has no leader;
 * - it gets no first response although a later read does. After a restore, a member waits for ever for the Raft index
 *   in an old token, and the read signs in again;
 * - it is behind and brings nothing, as when a load balancer has lost the stream but not the connection. While the
 *   connection carries data, it gets as long as a call with an extended deadline. Through a proxy, the `ProxyGuard`
 *   decides.
 */
export class WatchLiveness implements Disposable {
  readonly #options: WatchLivenessOptions;
  readonly #timer = setInterval(() => this.#step(), STEP_MS);
  /** Aborts at the first response. */
  readonly #unanswered = new AbortController();
  #quietMs = 0;
  /** By the wall clock, because the monotonic one stands still while some systems sleep. */
  #steppedAt = Date.now();
  /** The last read that the missing first response caused, and `#quietMs` at its end; null while one is under way. */
  #read: { readonly isAnswered: boolean; readonly atMs: number } | null = { isAnswered: false, atMs: 0 };
  #stalling: Disposable | null = null;
  #dripping: NodeJS.Timeout | undefined;

  constructor(options: WatchLivenessOptions) {
    this.#options = options;
  }

  /** Call this for each message of the stream. */
  heard(): void {
    this.#quietMs = 0;
    if (!this.#unanswered.signal.aborted) this.#unanswered.abort();
    if (this.#stalling) this.expectEvents(true);
  }

  /** Ends a stream through the proxy after a sleep, because its queue may then hold events from before and after a restore. Returns whether it did. */
  endIfSlept(): boolean {
    const { upstream, proxy, end } = this.#options;
    const ends = proxy !== null && Date.now() - this.#steppedAt > SLEPT_MS;
    if (ends)
      end(new Failure('ENDPOINT_UNREACHABLE', { endpoint: upstream.endpoint, reason: { kind: 'lost' } }));
    return ends;
  }

  /** Sets whether the member is known to have events that it has not sent. */
  expectEvents(areOwed: boolean): void {
    void this.#stalling?.dispose();
    this.#stalling = null;
    clearTimeout(this.#dripping);
    if (!areOwed) return;
    const { upstream, proxy, stalls } = this.#options;
    if (proxy) {
      this.#stalling = proxy.whenDropped(STALLED_MS, (waitedMs) => this.#endAsLate(waitedMs));
      return;
    }
    const afterMs = STALLED_MS * 2 ** stalls.count;
    const stall = (waitedMs: number) => {
      stalls.count++;
      this.#endAsLate(waitedMs);
    };
    this.#stalling = upstream.channel.whenIdle(afterMs, () => stall(afterMs));
    const maxMs = Math.min(MAX_EXTENDED_MS * 2 ** stalls.count, DAY_MS);
    this.#dripping = setTimeout(stall, maxMs, maxMs);
  }

  dispose(): void {
    clearInterval(this.#timer);
    this.#unanswered.abort();
    this.expectEvents(false);
  }

  #step(): void {
    if (this.endIfSlept()) return;
    this.#steppedAt = Date.now();
    this.#quietMs += STEP_MS;
    if (this.#quietMs === ASK_AFTER_MS) this.#options.ask();
    else if (this.#quietMs >= DOUBT_AFTER_MS) void this.#probe();
    if (!this.#unanswered.signal.aborted) void this.#endIfIgnored();
  }

  async #probe(): Promise<void> {
    const { upstream, proxy, end } = this.#options;
    try {
      if (!(await upstream.probe()) || proxy?.lacksLeader)
        end(new Failure('NO_LEADER', { endpoint: upstream.endpoint }));
    } catch (error) {
      if (isFailure(error)) end(error);
    }
  }

  async #endIfIgnored(): Promise<void> {
    const { upstream, confirm } = this.#options;
    const afterMs = Math.round(upstream.timeouts.answerMs(CREATED_MS) / STEP_MS) * STEP_MS;
    if (!this.#read || this.#quietMs < this.#read.atMs + afterMs) return;
    if (this.#read.isAnswered) {
      this.#endAsLate(afterMs);
      return;
    }
    this.#read = null;
    const [{ status }] = await Promise.allSettled([confirm(this.#unanswered.signal)]);
    this.#read = { isAnswered: status === 'fulfilled', atMs: this.#quietMs };
  }

  #endAsLate(afterMs: number): void {
    this.#options.end(
      new Failure('DEADLINE_EXCEEDED', { endpoint: this.#options.upstream.endpoint, afterMs }),
    );
  }
}
