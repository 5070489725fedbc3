import type { FailureValue } from '@shared/contract/base/failures';
import { isAccessDenied, isMisconfigured } from '@shared/contract/base/refusals';
import type { KeyChange, KeyRange, KeysStatus } from '@shared/contract/keys';
import { Backoff, refusalBackoffMs } from '../base/scheduling/backoff';
import { errorText, Failure } from '../base/failure';
import type { Disposable } from '../base/lifecycle';
import type { Live } from '../base/live';
import { aborted, LiveValue, pause } from '../base/live';
import type { Log } from '../base/log';
import { isRefusal } from '../etcd/calls/grants';
import { RangeWatch } from './range-watch';
import { KeyChanges } from './key-changes';
import { list } from './listing';
import { LiveKeys } from './index/live-keys';
import { MAX_KEYS_MIB, MAX_REPORTED_RANGES_KIB } from '../etcd/limits';
import { kibOf, mergeRanges } from '../etcd/ranges';
import { orCancelled } from '../etcd/signals';
import { allKeys, type KeyspaceSource, type Missed, type OtherHistory } from './source/source';

type Scope = KeysStatus['scope'];

/** Pauses between attempts to read the keys of an unreadable cluster, in milliseconds; shorter at first. */
const WAITS_MS = [500, 1000, 2000, 5000] as const;

/** A restore overtakes one listing, or two. More in a row are reported. */
const MAX_OVERTAKEN = 2;

/** A larger list is not compared with the cluster's after an outage. */
const MAX_COMPARED = { keys: 1000, bytes: 64 * 1024 };

/** Ranges that a user may read, at most; each takes a watch. */
const MAX_RANGES = 100;

/** Failures that only a person can fix, besides denied access and wrong settings; asking again at once would give the same answer. */
const refusals: ReadonlySet<string> = new Set(['TOO_MANY_GRANTS', 'DIFFERENT_CLUSTERS', 'NO_STREAM_LEFT']);

/**
 * All keys of a cluster that the user may read, live: listed at one revision, then updated by a watch from the
 * next one. When a compaction removed events before the watch got them, all endpoints were lost, or the cluster has another
 * history or is another one, lists the keys again, into the same list. Does not keep values. Costs the cluster one keys-only listing and a
 * watch; starts at once.
 */
export class Keyspace implements Disposable {
  readonly keys: LiveKeys;
  readonly #source: KeyspaceSource;
  readonly #log: Log;
  readonly #changes = new KeyChanges();
  readonly #status = new LiveValue<KeysStatus>({
    phase: { kind: 'loading', loaded: 0, total: null },
    keys: 0,
    revision: null,
    scope: { kind: 'all' },
    relisted: null,
  });
  readonly #listening: readonly Disposable[];
  #run = new AbortController();
  #disposed = false;
  /** While a revision is half applied, the status keeps the count of the last whole one. */
  #isMidRevision = false;

  /** `maxMib`: what the keys may take up, in MiB. With more it fails with KEYS_TOO_LARGE, and keeps those it has. */
  constructor(source: KeyspaceSource, log: Log, maxMib = MAX_KEYS_MIB) {
    this.keys = new LiveKeys(maxMib);
    this.#source = source;
    this.#log = log;
    const reload = () => this.reload();
    this.#listening = [source.onReconnect(reload), source.onRegranted(reload)];
    void this.#keepUp(this.#run.signal);
  }

  get status(): Live<KeysStatus> {
    return this.#status;
  }

  /** The latest change of one key from now on. */
  changesOf(key: Uint8Array): Live<KeyChange> & Disposable {
    return this.#changes.follow(key);
  }

  /** Calls `listener` with each key that is put or deleted, and with null after a listing, when any may have changed. */
  onKeyChange(listener: (key: Uint8Array | null) => void): Disposable {
    return this.#changes.all.add(listener);
  }

  /** Lists all keys again, including the ranges that the user may read. */
  reload(): void {
    if (this.#disposed) return;
    this.#tell({ relisted: { kind: 'reloaded', at: new Date().toISOString() } });
    this.#changes.tellUnknown(BigInt(this.#status.value.revision ?? 0));
    this.#run.abort();
    this.#run = new AbortController();
    void this.#keepUp(this.#run.signal);
  }

  dispose(): void {
    this.#disposed = true;
    for (const each of this.#listening) void each.dispose();
    this.#run.abort();
  }

  /** Lists and follows until `signal`, whatever fails meanwhile. Never rejects. */
  async #keepUp(signal: AbortSignal): Promise<void> {
    let scope: Scope = { kind: 'all' };
    let failures = 0;
    let overtaken = 0;
    const backoff = new Backoff();
    while (!signal.aborted) {
      try {
        const ranges = scope.kind === 'all' ? [allKeys] : scope.ranges;
        const revision = await this.#list(scope, ranges, signal, failures > 0);
        overtaken = revision === null ? overtaken + 1 : 0;
        if (overtaken > MAX_OVERTAKEN) throw new Failure('HISTORY_UNSTEADY', {});
        // Nobody has followed the open keys since the failure, and their reads may have failed, too.
        if (revision !== null && failures > 0) this.#changes.tellUnknown(revision);
        // Keys that can be listed and not watched have failed as well.
        if (revision !== null) await this.#follow(ranges, revision, signal, () => (failures = 0));
        this.#tell({ phase: { kind: 'loading', loaded: 0, total: null } });
        await pause(backoff.next(), signal);
      } catch (error) {
        if (isAborted(signal)) return;
        const next = await this.#grantedAfter(error, scope);
        if (isAborted(signal)) return;
        scope = next instanceof Failure || next === null ? { kind: 'all' } : next;
        if (next === null || next instanceof Failure) await this.#failed(next ?? error, failures++, signal);
      }
    }
  }

  /**
   * Lists the ranges into the present keys; returns the revision of the listing, or null when the cluster has left that
   * history meanwhile. When tried `again`, the reason of the failure stays until the first page has arrived.
   */
  async #list(
    scope: Scope,
    ranges: readonly KeyRange[],
    signal: AbortSignal,
    again: boolean,
  ): Promise<bigint | null> {
    this.#isMidRevision = false;
    this.#tell({ scope, ...(!again && { phase: { kind: 'loading', loaded: 0, total: null } }) });
    const others: OtherHistory[] = [];
    const listening = this.#source.onOtherHistory((other) => others.push(other));
    try {
      await this.#source.checkHistory(signal);
      signal.throwIfAborted();
      const found = others.pop();
      if (found && this.#status.value.revision !== null) this.#missed(found);
      const listed = await list(this.keys, this.#source, ranges, {
        signal,
        progress: ({ loaded, total, revision }) =>
          this.#tell({ phase: { kind: 'loading', loaded, total }, revision: String(revision) }),
      });
      // A change that the listing's own first answer reveals happened before it, so the keys are right.
      const other = others.at(-1);
      if (!other || other.to === listed) return listed;
      this.#missed(other);
      return null;
    } finally {
      void listening.dispose();
    }
  }

  #missed(missed: Missed): void {
    const relisted = relistedAfter(missed);
    this.#log.warn('events of the keys were missed', relisted);
    this.#tell({ relisted });
    if (missed.kind === 'outage') this.#changes.tellUnknown(BigInt(this.#status.value.revision ?? 0));
    else this.#changes.tellUnknown(missed.kind === 'compacted' ? missed.revision : missed.to);
  }

  /**
   * Follows from the revision after a listing's, and calls `followed` when that is possible. Returns when events were
   * missed, so that everything must be listed again.
   */
  async #follow(
    ranges: readonly KeyRange[],
    listed: bigint,
    signal: AbortSignal,
    followed: () => void,
  ): Promise<void> {
    this.#tell({ phase: { kind: 'live' }, revision: String(listed) });
    this.#changes.all.emit(null);
    let latest = listed;
    let wasLost = false;
    const following = new RangeWatch(this.#source, ranges, listed + 1n, {
      event: (event) => {
        if (event.kind === 'put') this.keys.insert(event.key);
        else this.keys.delete(event.key);
        this.#changes.tell(event);
      },
      batch: (revision, isWhole) => {
        if (revision > latest) latest = revision;
        this.keys.tell();
        this.#isMidRevision = !isWhole;
        if (isWhole) this.#tell({ revision: String(latest) });
      },
      served: (isServed, failure, behind) => {
        if (isServed) followed();
        if (isServed && wasLost) this.#changes.tellResumed(latest);
        wasLost = !isServed && (wasLost || failure !== null);
        this.#tell({ phase: isServed ? servedPhase(behind) : { kind: 'resuming', failure } });
      },
    });
    try {
      const missed = await orCancelled(following.missed, signal, 'Watch');
      const other = missed.kind === 'outage' ? await this.#compareKeys(ranges, latest, signal) : undefined;
      signal.throwIfAborted();
      this.#missed(other ?? missed);
    } finally {
      await following.dispose();
    }
  }

  /**
   * A cluster that was wiped and filled again can have the same IDs and landmarks, so a small list is compared as a whole. Not one of
   * several ranges, whose watches may be at different revisions.
   */
  async #compareKeys(
    [range, ...more]: readonly KeyRange[],
    revision: bigint,
    signal: AbortSignal,
  ): Promise<OtherHistory | undefined> {
    const { index } = this.keys;
    if (!range || more.length > 0 || this.#isMidRevision || index.size > MAX_COMPARED.keys) return;
    const views = Array.from({ length: index.size }, (_, at) => index.view(at));
    if (views.reduce((sum, { length }) => sum + length, 0) > MAX_COMPARED.bytes) return;
    const others: OtherHistory[] = [];
    const listening = this.#source.onOtherHistory((other) => others.push(other));
    const keys = views.map((key) => Uint8Array.from(key));
    await this.#source.checkKeys(range, revision, keys, signal);
    void listening.dispose();
    return others.pop();
  }

  /**
   * The ranges left to list when the user may not list all; null when that is not the problem, or no range is left;
   * TOO_MANY_GRANTS when there are too many to look into.
   */
  async #grantedAfter(error: unknown, scope: Scope): Promise<Scope | Failure | null> {
    if (!isRefusal(error) || scope.kind !== 'all') return null;
    const user = error.data.user ?? this.#source.certificateUser();
    if (user === null) return null;
    try {
      const ranges = mergeRanges(await this.#source.granted(user));
      const [count, limit] = [ranges.length, MAX_RANGES];
      if (count > limit) return new Failure('TOO_MANY_GRANTS', { user, of: 'ranges', count, limit });
      const [kib, maxKib] = [kibOf(ranges), MAX_REPORTED_RANGES_KIB];
      if (kib > maxKib)
        return new Failure('TOO_MANY_GRANTS', { user, of: 'size', count: kib, limit: maxKib });
      return count > 0 ? { kind: 'granted', user, ranges } : null;
    } catch (failure) {
      return failure instanceof Failure && failure.code === 'TOO_MANY_GRANTS' ? failure : null;
    }
  }

  /** Reports the failure and waits until the next attempt. */
  async #failed(error: unknown, failures: number, signal: AbortSignal): Promise<void> {
    const failure = this.#failureOf(error);
    // A listing that was overtaken by a compaction restarts at once.
    if (failure.code === 'REVISION_COMPACTED' && failures === 0) return;
    this.#tell({ phase: { kind: 'failed', failure } });
    // To find out whether the keys fit by now, the cluster would have to send them all.
    if (failure.code === 'KEYS_TOO_LARGE') await aborted(signal);
    else if (isAccessDenied(failure.code) || isMisconfigured(failure.code) || refusals.has(failure.code))
      await pause(refusalBackoffMs(failures), signal);
    else await pause(WAITS_MS[Math.min(failures, WAITS_MS.length - 1)] ?? 0, signal);
  }

  #failureOf(error: unknown): FailureValue {
    if (error instanceof Failure) return error.value;
    const reason = errorText(error);
    this.#log.error('the keys cannot be read', {
      reason,
      stack: error instanceof Error ? error.stack : null,
    });
    return { code: 'ETCD_ERROR', data: { endpoint: '', code: 'UNKNOWN', message: reason } };
  }

  #tell(change: Partial<KeysStatus>): void {
    const keys = this.#isMidRevision ? this.#status.value.keys : this.keys.index.size;
    const now = { keys, clusterId: this.#source.clusterId() };
    this.#status.value = { ...this.#status.value, ...change, ...now };
  }
}

function servedPhase(behind: bigint | null): KeysStatus['phase'] {
  return behind === null ? { kind: 'live' } : { kind: 'behind', revision: String(behind) };
}

function relistedAfter(missed: Missed): NonNullable<KeysStatus['relisted']> {
  const at = new Date().toISOString();
  if (missed.kind === 'compacted') return { kind: 'compacted', compactRevision: String(missed.revision), at };
  if (missed.kind === 'other-cluster' || missed.kind === 'outage') return { kind: missed.kind, at };
  return { kind: missed.kind, from: String(missed.from), to: String(missed.to), at };
}

/** A function, because the compiler would otherwise assume that the flag cannot change during an await. */
function isAborted(signal: AbortSignal): boolean {
  return signal.aborted;
}
