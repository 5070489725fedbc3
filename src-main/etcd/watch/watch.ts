import { isDeepStrictEqual } from 'node:util';
import type { FailureValue } from '@shared/contract/base/failures';
import { isAccessDenied } from '@shared/contract/base/refusals';
import { isOversized } from '@shared/contract/watch';
import { losesDeletions } from '@shared/etcd/known-bugs';
import { Backoff, refusalBackoffMs } from '../../base/scheduling/backoff';
import { sleepUntilWoken, type Waker } from '../../base/scheduling/sleep';
import { causeText, errorText, type Failure } from '../../base/failure';
import type { Disposable } from '../../base/lifecycle';
import type { Live } from '../../base/live';
import { LiveValue, pause } from '../../base/live';
import type { Log } from '../../base/log';
import { asFailure } from '../failures';
import type { Event } from '../gen/mvcc_pb';
import type { WatchCreateRequest_FilterType } from '../gen/watch_pb';
import type { EtcdClient } from '../client/client';
import type { Upstream } from '../client/upstream';
import type { Landmark, WentBack } from '../client/lineage';
import { EventAssembler } from './event-assembler';
import { deliverEvents } from './deliver-events';
import { range } from '../calls/kv';
import { allLostSince, hadOutage } from './outage';
import { ownEnd } from './own-range';
import { leadsToProxy } from './proxy';
import { ProxyGuard } from './proxy-guard';
import { checkAhead, checkLandmarks, hasSoleMember, startIsCertain, untilCaughtUp } from './watch-start';
import type { WatchAnswer } from './watch-response';
import { isReliableProgress, watchAt } from './watch-attempt';

export interface WatchRange {
  readonly key: Uint8Array;
  /** Empty or omitted for `key` alone. */
  readonly rangeEnd?: Uint8Array;
  /** The first revision wanted, which may be in the future; starts at the present when omitted. */
  readonly startRevision?: bigint;
  /** Whether events include the key's previous value. */
  readonly prevKv?: boolean;
  /** The types of events that etcd leaves out. */
  readonly filters?: WatchCreateRequest_FilterType[];
}

/** Revisions lost to a compaction before they could be read. */
export interface WatchGap {
  readonly compactRevision: bigint;
  readonly lostFrom: bigint;
  readonly lostTo: bigint;
}

export interface WatchListener {
  /**
   * Events in order, each once. Of a large revision they come in several calls: it is whole when the watch's `revision`
   * has reached it. `endpoint` is the sender. Bytes are views on the message: copy what you keep.
   */
  events(events: readonly Event[], endpoint: string): void;
  /** Some events were lost; the next ones follow the gap. */
  gap(gap: WatchGap): void;
  /**
   * Deletions made at that revision may be lost: it is, or may have been, the one of a compaction, and the member's etcd can lose them (see
   * `startIsCertain`). What else changed at it is delivered.
   */
  uncertain(revision: bigint): void;
  /**
   * The cluster has another history than before, as after the restore of a snapshot, or is another one. Events follow
   * from the revision after `to`; what happened in between is unknown.
   */
  wentBack(told: WentBack): void;
  /**
   * All endpoints were lost, and the watch is about to resume at the next revision. No other history was found, but a restore
   * that has passed that revision cannot be ruled out.
   */
  outage?(): void;
}

export type WatchState =
  /** Connecting to a member; `failure` is why it left the last one, null at first. */
  | { readonly kind: 'connecting'; readonly failure: FailureValue | null }
  /** `behind` is a revision that the cluster has reached and this watch has not, for some time; null for none. */
  | { readonly kind: 'open'; readonly endpoint: string; readonly behind: bigint | null }
  /** The user is unknown or may not read the range, or a revision is too large. Lasts until that is fixed. */
  | { readonly kind: 'failed'; readonly failure: FailureValue };

/**
 * A watch that outlives its member. It continues at another member, at the revision after the last one delivered,
 * so that no event is missed or repeated. It notices within four seconds that a member hangs or has lost its
 * leader. It reports what a compaction removed meanwhile as a gap, and another history of the cluster as such. A watch
 * that etcd refuses resumes in the same way once the client has reconnected as a user with the rights, and soon after
 * the cluster allows it.
 */
export class WatchSession implements Disposable {
  readonly #client: EtcdClient;
  readonly #range: WatchRange;
  readonly #listener: WatchListener;
  readonly #log: Log;
  readonly #state = new LiveValue<WatchState>({ kind: 'connecting', failure: null });
  readonly #assembler: EventAssembler;
  readonly #ended = new AbortController();
  readonly #stalls = { count: 0 };
  readonly #histories: Disposable;
  /** Ends the attempt at a member. */
  #attempting = new AbortController();
  /** Whether to request fragments, which is switched on after a revision was too large for one response. */
  #inParts = false;
  /** The landmarks when it was interrupted; null while it is not. A listing may replace the lineage's own with those of another history. */
  #leftAt: readonly Landmark[] | null = null;
  #resumedAt = 0n;
  /** When it last heard from a member, as a moment of the lineage's `continuity`. */
  #heardAt: number;
  /** The last revision that the listener was told is uncertain. */
  #uncertainAt = 0n;
  /** False while a role refuses the wider range of `ownEnd`, but not the exact one. */
  #mayOwnRange = true;
  /** A watch can be behind before it counts as open, and stays behind when it starts again. */
  #behind: bigint | null = null;
  /** The check of the attempt's start, while it runs. */
  #opening: { readonly caughtUp: AbortController; readonly done: Promise<void> } | null = null;

  constructor(client: EtcdClient, range: WatchRange, listener: WatchListener, log: Log) {
    this.#client = client;
    this.#range = range;
    this.#listener = listener;
    this.#log = log;
    this.#assembler = new EventAssembler(range.startRevision ?? 0n);
    this.#heardAt = client.lineage.continuity.now;
    this.#histories = client.lineage.onWentBack((told) => this.#wentBack(told));
    void this.#run();
  }

  get state(): Live<WatchState> {
    return this.#state;
  }

  /** Every revision up to this one was delivered or does not concern the range; null before the start is known. */
  get revision(): bigint | null {
    const { next } = this.#assembler;
    return next === 0n ? null : next - 1n;
  }

  /** The member's revision when the watch last resumed; 0 if it never did. Events up to that revision may be old. */
  get resumedAt(): bigint {
    return this.#resumedAt;
  }

  /** Whether all endpoints were lost since it last heard from a member. For a watch that another one will continue. */
  get isAfterOutage(): boolean {
    return allLostSince(this.#client, this.#heardAt);
  }

  /** Ends the watch; the end of its client does the same. */
  dispose(): void {
    void this.#histories.dispose();
    this.#ended.abort();
    this.#attempting.abort();
  }

  /** Continues in the other history. */
  #wentBack(told: WentBack): void {
    this.#leftAt = null;
    this.#uncertainAt = 0n;
    const { next } = this.#assembler;
    if (next === 0n) return;
    this.#log.warn('a watch continues in another history', { next: String(next), revision: String(told.to) });
    this.#assembler.skipTo(told.to + 1n);
    this.#attempting.abort();
    this.#listener.wentBack(told);
  }

  async #run(): Promise<void> {
    const { signal } = this.#ended;
    let avoid: Upstream | null = null;
    const backoff = new Backoff();
    let refusals = 0;
    while (!signal.aborted) {
      const { upstream, failure } = await this.#attempt(avoid);
      this.#assembler.cut();
      this.#leftAt = failure && (this.#leftAt ?? this.#client.lineage.landmarks);
      if (this.#ended.signal.aborted || this.#client.disposed) return;
      avoid = failure ? upstream : null;
      const mayFitInParts = failure?.code === 'ANSWER_TOO_LARGE' && !this.#inParts;
      const isHopeless = failure !== null && isOversized(failure.code) && !mayFitInParts;
      if (mayFitInParts) this.#inParts = true;
      if (!failure) {
        // After a gap, at a possible one, or in another history. It still counts as open, but this may repeat.
        const { newest } = this.#client.lineage;
        if (newest > (this.revision ?? newest)) this.#tellBehind(newest);
        await pause(backoff.next(), signal);
        continue;
      }
      const told = { revision: String(this.revision), ...failure.value, cause: causeText(failure) };
      if (isHopeless || isFinal(failure)) {
        refusals = this.#state.value.kind === 'failed' ? refusals + 1 : 0;
        const state = { kind: 'failed', failure: failure.value } as const;
        if (!isDeepStrictEqual(this.#state.value, state)) {
          this.#log.info('a watch has ended', told);
          this.#state.value = state;
        }
        await this.#untilRetry(isHopeless ? null : refusalBackoffMs(refusals));
        avoid = null;
        continue;
      }
      const state = { kind: 'connecting', failure: failure.value } as const;
      if (!isDeepStrictEqual(this.#state.value, state))
        this.#log.info('a watch was interrupted; another endpoint is tried', told);
      this.#state.value = state;
      await pause(backoff.next(), signal);
    }
  }

  /** Resolves when a refused watch may be tried again: when the client reconnects, or after `waitMs`. Each try costs one refused call. */
  #untilRetry(waitMs: number | null): Promise<void> {
    const reconnects: Waker = (wake) =>
      this.#client.onReconnect(() => {
        this.#state.value = { kind: 'connecting', failure: null };
        wake();
      });
    // Another history may have other users and roles.
    const histories: Waker = (wake) => this.#client.lineage.onWentBack(wake);
    return sleepUntilWoken(waitMs, this.#ended.signal, reconnects, ...(waitMs === null ? [] : [histories]));
  }

  /** Watches at one member until that ends. Without a failure, the watch restarts at once. */
  async #attempt(avoid: Upstream | null): Promise<{ upstream: Upstream | null; failure: Failure | null }> {
    let upstream: Upstream | null = null;
    try {
      const found = await this.#client.pick(avoid ? { avoid } : {});
      upstream = found;
      const isProxy = await leadsToProxy(found);
      const isInThePast = this.revision !== null && this.revision < this.#client.lineage.newest;
      if (this.#leftAt || isInThePast) {
        const landmarks = [...new Set([...(this.#leftAt ?? []), ...this.#client.lineage.landmarks])];
        const { signal } = this.#ended;
        const failure =
          (await checkLandmarks(this.#client, found, signal, landmarks)) ??
          (await this.#checkInterruption(found));
        if (failure) return { upstream, failure };
      }
      if (this.#ended.signal.aborted) return { upstream, failure: null };
      this.#attempting = new AbortController();
      this.#opening = null;
      const { signal } = this.#attempting;
      const { key, rangeEnd = new Uint8Array(0), prevKv = false, filters = [] } = this.#range;
      const own = isProxy && this.#mayOwnRange ? ownEnd(key, rangeEnd) : { rangeEnd };
      const startRevision = this.#assembler.next;
      const { lineage, health } = this.#client;
      const openCopy = (heard: () => void) => this.#openCopy(heard);
      const guard = isProxy ? new ProxyGuard(this.#client, found, key, openCopy, signal) : null;
      const failure = await watchAt({
        upstream: found,
        proxy: guard,
        // etcd takes a time that grows with the square of a revision's events to send it in parts: 70 s for 300,000.
        request: {
          key,
          rangeEnd: own.rangeEnd,
          prevKv,
          filters,
          startRevision,
          progressNotify: true,
          fragment: this.#inParts,
        },
        health,
        stalls: this.#stalls,
        take: (response) => this.#take(response, found, startRevision, guard),
        lineage,
        covered: () => this.#assembler.next - 1n,
        confirm: (confirming) => range(this.#client, { key, keysOnly: true }, { signal: confirming }),
        isSole: () => hasSoleMember(this.#client),
        wasBehind: this.#behind !== null,
        behind: (revision) => this.#tellBehind(revision),
        signal,
      });
      if (failure?.code !== 'PERMISSION_DENIED') return { upstream, failure };
      this.#mayOwnRange = !own.isWider;
      return { upstream, failure: own.isWider ? null : failure };
    } catch (error) {
      return { upstream, failure: asFailure(error) };
    } finally {
      // A check of this attempt's start may still run.
      this.#attempting.abort();
    }
  }

  /** After an interruption, finds out what can be known of it. Returns the failure of a read that got no answer. */
  async #checkInterruption(upstream: Upstream): Promise<Failure | null> {
    if (!this.#leftAt) return null;
    const client = this.#client;
    const { signal } = this.#ended;
    const { epoch } = client.lineage;
    const isOutage = await hadOutage(client, upstream, this.#heardAt);
    // Otherwise the other endpoints report the cluster's revision.
    if (!isOutage && !hasSoleMember(client)) return null;
    const failure = await untilCaughtUp(client, this.#range.key, signal);
    if (isOutage && !failure && !signal.aborted && client.lineage.epoch === epoch) this.#listener.outage?.();
    return failure;
  }

  /** Watches the same range from this watch's next revision on. */
  #openCopy(heard: () => void): Disposable {
    const ignore = () => undefined;
    const listener = { events: heard, gap: ignore, uncertain: ignore, wentBack: ignore };
    const same = { ...this.#range, startRevision: this.#assembler.next, prevKv: false };
    return new WatchSession(this.#client, same, listener, this.#log);
  }

  #tellBehind(behind: bigint | null): void {
    this.#behind = behind;
    const state = this.#state.value;
    if (state.kind === 'open') this.#state.value = { ...state, behind };
    // A new listing counts as live until its watch reports a state.
    else if (state.kind === 'connecting' && behind !== null) this.#state.value = { ...state };
  }

  /** A member took the watch. What may be missing at its start is told before the watch counts as open, and before any event. */
  #open(upstream: Upstream, start: bigint, reached: bigint): void {
    const attempting = this.#attempting;
    const { signal } = attempting;
    const open = () => {
      if (!signal.aborted)
        this.#state.value = { kind: 'open', endpoint: upstream.endpoint, behind: this.#behind };
    };
    const watch = { key: this.#range.key, start, reached, signal };
    checkAhead(this.#client, watch).catch((error: unknown) => {
      if (!signal.aborted)
        this.#log.info('the start of a watch could not be verified', { error: errorText(error) });
    });
    if (start <= 1n || start > reached || !losesDeletions(upstream.version)) {
      open();
      return;
    }
    const caughtUp = new AbortController();
    const done = startIsCertain(this.#client, watch, caughtUp.signal).then((isCertain) => {
      if (isCertain === null) attempting.abort();
      // An attempt that has ended has taken nothing, so the next one checks the same start.
      if (signal.aborted) return;
      this.#opening = null;
      if (!isCertain) this.#tellUncertain(start);
      open();
    });
    this.#opening = { caughtUp, done };
  }

  #tellUncertain(revision: bigint): void {
    if (revision === this.#uncertainAt) return;
    this.#uncertainAt = revision;
    this.#listener.uncertain(revision);
  }

  /** True when the watch must start again: the next revisions were compacted, or the guard got no answer. */
  *#take(
    response: WatchAnswer,
    upstream: Upstream,
    start: bigint,
    guard: ProxyGuard | null,
  ): Generator<unknown, boolean> {
    const { created, canceled, compactRevision, events, revision } = response;
    const assembler = this.#assembler;
    this.#heardAt = this.#client.lineage.continuity.now;
    if (canceled) {
      const lostFrom = assembler.next;
      assembler.skipTo(compactRevision);
      this.#listener.gap({ compactRevision, lostFrom, lostTo: compactRevision - 1n });
      return true;
    }
    if (created) {
      if (this.#leftAt) this.#resumedAt = revision;
      this.#leftAt = null;
      if (assembler.next === 0n) this.#client.lineage.reached(revision);
      assembler.created(revision);
      this.#open(upstream, start, revision);
    }
    if (this.#opening && (events || !created)) {
      if (events) this.#opening.caughtUp.abort();
      yield this.#opening.done;
    }
    if (!created && guard?.doubts(revision)) {
      const finding: unknown = yield guard.check(revision, assembler.next);
      if (finding === 'unanswered') return true;
      if (finding === 'uncertain') this.#tellUncertain(assembler.next);
    }
    const take = (batch: readonly Event[]) => this.#listener.events(batch, upstream.endpoint);
    if (events)
      yield* deliverEvents(assembler.take(response), {
        client: this.#client,
        assembler,
        range: this.#range,
        take,
      });
    else if (!created && isReliableProgress(response, upstream)) {
      const before = assembler.next;
      assembler.progress(revision);
      if (assembler.next > before) this.#client.lineage.reached(assembler.next - 1n);
    }
    return false;
  }
}

/** Whether every other member would answer the same. */
function isFinal({ code }: Failure): boolean {
  return isAccessDenied(code) || code === 'DIFFERENT_CLUSTERS' || code === 'NO_STREAM_LEFT';
}
