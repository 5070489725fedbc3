import type { FailureValue } from '@shared/contract/base/failures';
import { budgets, defaultOptions } from '@shared/contract/watch';
import type { WatchInfo, WatchMarker, WatchOptions, WatchPhase, WatchRange } from '@shared/contract/watch';
import { isFailure } from '../base/failure';
import { type Disposable, DisposableStore, toDisposable } from '../base/lifecycle';
import { refusalBackoffMs } from '../base/scheduling/backoff';
import type { Event } from '../etcd/gen/mvcc_pb';
import { asStored, type Decoder } from './log/decoder';
import { EventLog, type EventLogBounds } from './log/event-log';
import type { Feed, FeedListener, OpenFeed } from './feed';
import { Rate } from './log/rate';
import type { SharedBudget } from './log/shared-budget';
import { keyRangeOf } from './range';
import { Alerts } from './readers/alerts';
import { LogFiles } from './readers/log-files';
import { ThrottledNotifier } from './throttled-notifier';

export interface LoggedWatchOptions {
  readonly id: string;
  readonly range: WatchRange;
  /** The first revision to log; null for a watch from before a restart, which begins when a member first serves it. */
  readonly from: bigint | null;
  /** A failure that it throws counts as a refusal. */
  readonly open: OpenFeed;
  readonly options?: WatchOptions;
  /** The first entry of the log. */
  readonly marker?: WatchMarker | undefined;
  /** Replaces the budget of the options. */
  readonly bounds?: EventLogBounds | undefined;
  readonly shared?: SharedBudget;
  /** Without it, filters and alerts see values as they are stored. */
  readonly decoder?: Decoder | undefined;
  /** Whether its alerts may run their commands; true by default. */
  readonly runsCommands?: boolean | undefined;
  /** Milliseconds since 1970. */
  readonly now?: () => number;
  /** A time that only goes on, whatever becomes of the time of day, in milliseconds. */
  readonly steady?: () => number;
  /** Called after changes of `info`; for its figures as `ThrottledNotifier` does. */
  readonly changed: () => void;
  /** The same for its alerts, and for its files that failed. */
  readonly alerted?: () => void;
}

/**
 * etcd first accepts a watch, and reports only in its next round, every 100 ms, that the revisions are compacted
 * (mvcc's syncWatchersLoop). After this time, in milliseconds, or the first event, they are not.
 */
const CONFIRM_MS = 1000;

/** One watch and its log: follows its range from construction to `dispose`, whatever happens to members. */
export class LoggedWatch implements Disposable {
  readonly id: string;
  readonly log: EventLog;
  readonly decoder: Decoder;
  readonly rate: Rate;
  readonly files: LogFiles;
  readonly alerts: Alerts;
  /** Resolves when a member serves it (null), or when etcd refuses it. */
  readonly taken: Promise<FailureValue | null>;
  readonly #options: LoggedWatchOptions;
  readonly #chosen: WatchOptions;
  readonly #now: () => number;
  readonly #steady: () => number;
  readonly #startedAt: number;
  readonly #store = new DisposableStore();
  #feed: Feed | null = null;
  #phase: WatchPhase;
  /** Since when no member serves it, in milliseconds since 1970. */
  #lostAt: number;
  /** The same by the steady clock. */
  #lostTick: number;
  #from: bigint | null;
  #started = false;
  #gap: WatchInfo['gap'] = null;
  #droppedAtClear = 0;
  /** How many readers hold it back. */
  #holds = 0;
  #settle: (failure: FailureValue | null) => void = () => undefined;
  /** Resumed but not confirmed yet: the server may still report that the next revisions are compacted. */
  #resumed: { at: number; revision: string; endpoint: string; afterMs: number } | null = null;
  #confirming: NodeJS.Timeout | undefined;
  #reopening: NodeJS.Timeout | undefined;
  /** Whether nothing was missed since the loss. */
  #complete = true;
  #hadOutage = false;
  /** The last revision that may lack deletions. Each resume at it lacks them too. */
  #uncertainAt: string | null = null;
  /** The revision covered by closed feeds; the current feed may be further. */
  #covered: bigint;

  constructor(options: LoggedWatchOptions) {
    this.id = options.id;
    this.decoder = options.decoder ?? asStored;
    this.#chosen = options.options ?? defaultOptions;
    this.log = this.#store.add(new EventLog(options.bounds ?? budgets[this.#chosen.budget], options.shared));
    if (options.marker) this.log.mark(options.marker, Date.now());
    this.#options = options;
    this.#now = options.now ?? Date.now;
    this.#startedAt = this.#now();
    this.#steady = options.steady ?? (() => performance.now());
    [this.#lostAt, this.#lostTick] = [this.#startedAt, this.#steady()];
    this.#phase = { kind: 'resuming', since: iso(this.#startedAt), failure: null };
    this.#from = options.from;
    this.#covered = (options.from ?? 1n) - 1n;
    this.taken = new Promise((resolve) => (this.#settle = resolve));
    this.rate = new Rate(this.#steady);
    const figures = this.#store.add(new ThrottledNotifier(options.changed, () => !this.rate.rests));
    const alerted = this.#store.add(new ThrottledNotifier(() => options.alerted?.()));
    const withReaders =
      ({ changed }: ThrottledNotifier) =>
      () => {
        this.#goOn();
        changed();
      };
    this.files = this.#store.add(
      new LogFiles(this, () => {
        withReaders(figures)();
        if (this.files.failed.length > 0) alerted.changed();
      }),
    );
    this.alerts = this.#store.add(new Alerts(this, withReaders(alerted), options.runsCommands));
    this.#store.add(this.log.onChange(figures.changed));
    // The first event does not wait for the next tick: a window closes a watch without events unasked.
    const first = this.log.onChange(() => {
      if (this.log.received === 0) return;
      void first.dispose();
      options.changed();
    });
    this.#store.defer(() => this.#close());
    this.#store.defer(() => clearTimeout(this.#confirming));
    this.#follow();
  }

  get info(): WatchInfo {
    const { received, deletions, paused, waiting, dropped } = this.log;
    return {
      id: this.id,
      range: this.#options.range,
      options: this.#chosen,
      from: this.#from?.toString() ?? null,
      startedAt: iso(this.#startedAt),
      phase: this.#phase,
      revision: this.#revision.toString(),
      received,
      deletions,
      rate: this.rate.latest,
      gap: this.#gap,
      files: this.files.infos,
      paused,
      waiting,
      dropped,
      droppedAtClear: this.#droppedAtClear,
    };
  }

  /** Why etcd has ended it; null while it goes on. */
  get failure(): FailureValue | null {
    return this.#phase.kind === 'failed' ? this.#phase.failure : null;
  }

  /** Pauses the log; or shows what waited and fetches what was left at etcd. */
  pause(paused: boolean): void {
    this.log.pause(paused);
    this.#goOn();
    this.#options.changed();
  }

  /** Tries a refused watch again at once; does nothing to any other. */
  retry(): void {
    if (this.#phase.kind === 'failed') this.#reopen();
  }

  /** Removes what the log shows. */
  clear(): void {
    // While it is paused, what is missing may be among the entries that wait.
    if (!this.log.paused) [this.#gap, this.#droppedAtClear] = [null, this.log.dropped];
    this.log.clear();
  }

  /** Leaves further events at etcd, from the end of the current revision until the result is disposed of. */
  holdBack(): Disposable {
    this.#holds++;
    return toDisposable(() => {
      this.#holds--;
      this.#goOn();
    });
  }

  dispose(): Promise<void> {
    return this.#store.dispose();
  }

  get #revision(): bigint {
    const now = this.#feed?.revision ?? 0n;
    return now > this.#covered ? now : this.#covered;
  }

  /** Follows from the first revision that it does not have yet. */
  #follow(): void {
    const { range, open } = this.#options;
    const next = this.#from === null ? 0n : this.#covered + 1n;
    try {
      this.#feed = open(keyRangeOf(range), next, this.#listener(), this.#chosen);
    } catch (error) {
      if (!isFailure(error)) throw error;
      // Without a feed, as when a certificate's file is missing, nothing else tries again.
      if (this.failure?.code !== error.code) this.#failed(error.value);
      this.#reopening = setTimeout(() => this.#follow(), refusalBackoffMs(0));
    }
  }

  #listener(): FeedListener {
    return {
      following: (endpoint, revision) => this.#following(endpoint, revision),
      events: (events) => this.#events(events),
      lost: (failure) => this.#lost(failure),
      outage: () => {
        // A restored watch that has not begun can have missed nothing.
        if (this.#from !== null) [this.#complete, this.#hadOutage] = [false, true];
      },
      missed: (from, to) => {
        // A feed that was just served again goes on after the gap without a word.
        if (this.#resumed) this.#resumed = { ...this.#resumed, revision: (to + 1n).toString() };
        else if (this.#phase.kind === 'live') this.#noteLoss();
        this.#complete = false;
        this.#gap = 'compacted';
        this.#mark({ kind: 'missed', from: from.toString(), to: to.toString() });
      },
      uncertain: (revision) => {
        this.#complete = false;
        this.#gap ??= 'uncertain';
        this.#uncertainAt = revision.toString();
        this.#mark({ kind: 'uncertain', revision: this.#uncertainAt });
      },
      behind: (revision) => this.#tellBehind(revision),
      otherHistory: (told) => {
        this.#resumed = null;
        this.#complete = false;
        this.#covered = 0n;
        this.#uncertainAt = null;
        this.#gap = 'other-history';
        const kind = told.kind === 'earlier' ? 'other-history' : told.kind;
        this.#mark({ kind, last: told.from.toString(), revision: told.to.toString() });
      },
      failed: (failure) => this.#failed(failure),
    };
  }

  #failed(failure: FailureValue): void {
    if (this.#phase.kind === 'live') this.#noteLoss();
    this.#resumed = null;
    this.#mark({ kind: 'ended', failure });
    this.#set({ kind: 'failed', failure });
    this.#settle(failure);
  }

  #following(endpoint: string, from: bigint): void {
    const revision = from.toString();
    if (this.#started) {
      const afterMs = Math.round(this.#steady() - this.#lostTick);
      this.#resumed = { at: this.#now(), revision, endpoint, afterMs };
      clearTimeout(this.#confirming);
      this.#confirming = setTimeout(() => this.#confirmResumed(), CONFIRM_MS);
    } else {
      this.#started = true;
      this.#mark({ kind: this.#from === null ? 'restored' : 'started', revision, endpoint });
      this.#from ??= from;
    }
    this.#set({ kind: 'live', endpoint });
    this.#settle(null);
  }

  #tellBehind(revision: bigint | null): void {
    const phase = this.#phase;
    if (phase.kind !== 'live' && phase.kind !== 'behind') return;
    const { endpoint } = phase;
    this.#set(
      revision === null
        ? { kind: 'live', endpoint }
        : { kind: 'behind', endpoint, revision: revision.toString() },
    );
  }

  #confirmResumed(): void {
    clearTimeout(this.#confirming);
    if (this.#resumed === null) return;
    const { at, ...resumed } = this.#resumed;
    this.#resumed = null;
    const complete = this.#complete && resumed.revision !== this.#uncertainAt;
    this.#mark({ kind: 'resumed', ...resumed, complete, ...(this.#hadOutage && { outage: true }) }, at);
    [this.#complete, this.#hadOutage] = [true, false];
  }

  #events(events: readonly Event[]): void {
    this.#confirmResumed();
    this.rate.add(events.length);
    this.log.add(events, this.#now());
    const last = events.at(-1)?.kv?.modRevision ?? 0n;
    // All of a revision is fetched again, or nothing.
    if (this.#mustWait && this.#revision >= last) this.#hold();
  }

  get #mustWait(): boolean {
    // A pause only freezes the view: files and alerts go on, even if that pushes out what is shown.
    return (this.log.waitsLong && !this.log.isRead) || this.#holds > 0;
  }

  /** Fetches what was left at etcd, once nothing holds it back. */
  #goOn(): void {
    if (this.#phase.kind === 'held' && !this.#mustWait && !this.#store.disposed) this.#reopen();
  }

  #reopen(): void {
    void this.#close();
    this.#lost(null);
    this.#follow();
  }

  /** Leaves further events at etcd, which has room for them. */
  #hold(): void {
    this.#feed?.rest();
    this.#set({ kind: 'held' });
  }

  #lost(failure: FailureValue | null): void {
    const wasLost = this.#phase.kind === 'resuming' || this.#phase.kind === 'failed';
    if (!wasLost && this.#resumed === null) this.#noteLoss();
    this.#resumed = null;
    this.#set({ kind: 'resuming', since: iso(this.#lostAt), failure });
  }

  #noteLoss(): void {
    [this.#lostAt, this.#lostTick] = [this.#now(), this.#steady()];
  }

  #close(): void | Promise<void> {
    clearTimeout(this.#reopening);
    this.#covered = this.#revision;
    const feed = this.#feed;
    this.#feed = null;
    return feed?.dispose();
  }

  #mark(marker: WatchMarker, at = this.#now()): void {
    this.log.mark(marker, at);
    // A pending resume is listed after this marker, so it must not have an earlier time.
    if (this.#resumed) this.#resumed.at = at;
  }

  #set(phase: WatchPhase): void {
    const { failure } = this;
    this.#phase = phase;
    if (this.failure !== failure) this.#options.alerted?.();
    this.#options.changed();
  }
}

function iso(ms: number): string {
  return new Date(ms).toISOString();
}
