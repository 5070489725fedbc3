import { setMaxListeners } from 'node:events';
import { isDeepStrictEqual } from 'node:util';
import { mayHaveCost } from '@shared/contract/base/refusals';
import type { LeasesStatus, RanOutLease, UncountedKeys } from '@shared/contract/leases';
import { type Disposable, toDisposable } from '../base/lifecycle';
import { Listeners } from '../base/listeners';
import { LiveValue, pause } from '../base/live';
import { Backoff } from '../base/scheduling/backoff';
import { eachInSlices } from '../base/scheduling/slices';
import { isOverLimit } from '../etcd/calls/value-pages';
import { hexId } from '../etcd/ids';
import type { ExpectedCluster } from '../etcd/expected-cluster';
import { EndedLeases, LAG_MS } from './ended-leases';
import type { Asked, Expiry } from './expiry';
import { heardExpiry } from './expiry';
import { KeyCounter } from './key-counter';
import { failureOf } from '../base/failure';
import { listWait, nextPoll, nextPollAmong } from './schedule';
import { PollQueue } from './poll-queue';
import type { LeaseListing } from './listing';
import type { LeaseSource } from './source';
import { TrackedLease } from './tracked-lease';

/** With more leases than `above`, changes of leases that are not visible are batched for `ms`. */
const GATHERED = { above: 1000, ms: 1000 } as const;
const KEPT_RAN_OUT = 3;
/** A lease is reported as expired only if etcd answered about it within this time. Milliseconds. */
const WITNESSED_MS = 5000;
/** When every call for a lease's time has failed for this long, the window says why. An election is shorter. Milliseconds. */
const UNTOLD_MS = 3000;
/** What a listing is assumed to cost for each lease, even when the one before it was quick. Milliseconds. */
const MS_EACH_LISTED = 0.002;

export interface LeaseTrackerOptions {
  readonly source: LeaseSource;
  /** Milliseconds, monotonic. */
  readonly clock: () => number;
  /** Called for each lease that leaves the tracker. */
  readonly gone?: (id: bigint) => void;
}

/**
 * Tracks all leases of a cluster and their remaining time, from construction to `dispose`. Lists them about every
 * second. Polls each lease once, then every second while it is visible, and when it should end. Makes at most eight
 * calls at a time, and about eight a second while they fail. When the listing is sorted by expiry, it polls only the
 * visible leases.
 */
export class LeaseTracker implements Disposable {
  readonly phase = new LiveValue<LeasesStatus['phase']>({ kind: 'loading' });
  readonly #source: LeaseSource;
  readonly #clock: () => number;
  readonly #leases = new Map<bigint, TrackedLease>();
  readonly #ended = new EndedLeases();
  readonly #asks: PollQueue<TrackedLease>;
  readonly #backoff: Backoff;
  readonly #counter: KeyCounter;
  readonly #clusterIdentity = new Map<object, readonly bigint[]>();
  #visible: ReadonlySet<bigint> = new Set();
  readonly #listeners = new Listeners();
  readonly #gone: LeaseTrackerOptions['gone'];
  readonly #end = new AbortController();
  /** The highest term that was seen. */
  #term = 0n;
  #listedFrom: ExpectedCluster = {};
  #untracked = 0;
  #byEnd: readonly TrackedLease[] | null = null;
  #arrangement = 0;
  #gathering: NodeJS.Timeout | null = null;
  #reconnects: Disposable | null = null;
  #ttlReaders = 0;
  #withoutTtl = 0;
  #newLeaderAt: string | null = null;
  #ranOut: RanOutLease[] = [];
  /** Set while the calls for the leases in view fail: since when, and the latest of them. */
  #untold: { readonly since: number; readonly id: bigint; readonly error: unknown } | null = null;

  constructor({ source, clock, gone }: LeaseTrackerOptions) {
    this.#gone = gone;
    this.#source = source;
    this.#clock = clock;
    this.#counter = new KeyCounter(source, clock);
    this.#asks = new PollQueue({ clock, ask: (lease) => this.#ask(lease) });
    this.#backoff = new Backoff(clock);
    // Each call under way listens to it.
    setMaxListeners(0, this.#end.signal);
    void this.#keepListing(this.#end.signal);
  }

  /** Unordered. */
  get leases(): ReadonlyMap<bigint, TrackedLease> {
    return this.#leases;
  }

  /** The last listing, if it was sorted by end. Some of its leases may be gone by now. */
  get byEnd(): readonly TrackedLease[] | null {
    return this.#byEnd;
  }

  /** The cluster and history that its leases belong to. */
  get listedFrom(): ExpectedCluster {
    return this.#listedFrom;
  }

  /** Grows with each change that may alter which leases a list shows, or their order. */
  get arrangement(): number {
    return this.#arrangement;
  }

  get status(): Omit<LeasesStatus, 'keepAlives'> {
    return {
      phase: this.phase.value,
      count: this.#leases.size + this.#untracked,
      unread: this.#asksAll ? this.#withoutTtl : 0,
      newLeaderAt: this.#newLeaderAt,
      ranOut: this.#ranOut,
    };
  }

  get #asksAll(): boolean {
    return !this.#byEnd || this.#ttlReaders > 0;
  }

  /** Asks once for each lease whose granted TTL is unknown, until the result is disposed of. */
  readTtls(): Disposable {
    const count = (readers: number) => {
      this.#ttlReaders += readers;
      if (this.#byEnd) void eachInSlices(undefined, this.#leases.values(), (lease) => this.#schedule(lease));
      this.#changed();
    };
    count(1);
    return toDisposable(() => count(-1));
  }

  onChange(listener: () => void): Disposable {
    return this.#listeners.add(listener);
  }

  /** Sets the leases that `viewer` shows, replacing its previous ones. */
  look(viewer: object, ids: readonly bigint[]): void {
    if (ids.length === 0) this.#clusterIdentity.delete(viewer);
    else this.#clusterIdentity.set(viewer, ids);
    const before = this.#visible;
    this.#visible = new Set([...this.#clusterIdentity.values()].flat());
    for (const id of new Set([...before, ...this.#visible])) {
      const lease = this.#leases.get(id);
      if (lease && before.has(id) !== this.#visible.has(id)) this.#schedule(lease);
    }
  }

  /** etcd reported that the lease exists and when it ends. */
  hear(id: bigint, asked: Asked, expiry: Expiry, grantedTtl: number): void {
    if (this.#end.signal.aborted) return;
    const known = this.#leases.get(id);
    const lease = known ?? this.#add(id, asked.answeredAt);
    if (lease.grantedTtl === null) this.#withoutTtl--;
    const isSeen = lease.hear(asked, expiry, grantedTtl);
    this.#schedule(lease);
    if (!known) this.#rearranged();
    else if (isSeen && this.#asksAll) this.#moved(id);
    else if (isSeen) this.#changed();
  }

  /** etcd sent the keys of a lease for its details. */
  hearKeys(id: bigint, keys: readonly Uint8Array[], asked: Asked): void {
    if (this.#leases.get(id)?.hearKeys(keys, asked)) this.#changed();
  }

  /** etcd reported that the lease no longer exists. */
  hearEnd(id: bigint): void {
    const lease = this.#leases.get(id);
    this.#ended.add(id, lease, this.#clock());
    if (!lease) return;
    this.#remove(lease);
    this.#moved(id);
  }

  dispose(): void {
    this.#end.abort();
    if (this.#gathering) clearTimeout(this.#gathering);
    void this.#reconnects?.dispose();
    this.#asks.dispose();
    this.#listeners.clear();
  }

  async #keepListing(signal: AbortSignal): Promise<void> {
    let tookBefore = 0;
    while (!signal.aborted) {
      const askedAt = this.#clock();
      let took: number | null = null;
      try {
        const listing = await this.#source.list(signal);
        if (isAborted(signal)) return;
        took = this.#clock() - askedAt;
        tookBefore = Math.max(tookBefore, listing.total * MS_EACH_LISTED);
        this.#reconnects ??= this.#source.onReconnect(() => this.#countKeysAgain());
        await this.#followHistory(signal);
        await this.#apply(listing, askedAt, signal);
        this.#listed();
      } catch (error) {
        if (isAborted(signal)) return;
        if (mayHaveCost(failureOf(error).code)) took = this.#clock() - askedAt;
        this.#untold = null;
        this.#failed(error);
      }
      // A single slow listing may have waited for an election, which says nothing about its cost.
      await pause(listWait(took && Math.min(took, tookBefore), this.#isOverdue()), signal);
      tookBefore = took ?? 0;
    }
  }

  /** In another cluster or history, the same IDs are other leases. */
  async #followHistory(signal: AbortSignal): Promise<void> {
    const present = this.#source.present();
    if (present.clusterId === undefined || isDeepStrictEqual(present, this.#listedFrom)) return;
    if (this.#listedFrom.clusterId !== undefined) {
      await eachInSlices(signal, this.#leases.values(), (lease) => {
        lease.forgetEnd();
        this.#remove(lease);
      });
      [this.#term, this.#newLeaderAt, this.#ranOut] = [0n, null, []];
      this.#rearranged();
    }
    this.#listedFrom = present;
  }

  /** In slices, between which leases may be granted, end and be asked for. Rejects as `signal` does. */
  async #apply(
    { ids, total, term, isByEnd }: LeaseListing,
    askedAt: number,
    signal: AbortSignal,
  ): Promise<void> {
    const before = this.#byEnd;
    const isSwitched = isByEnd !== (before !== null);
    const untracked = total - ids.length;
    let isChanged = this.phase.value.kind === 'loading' || untracked !== this.#untracked || isSwitched;
    // Set first, so that new leases are not asked for.
    this.#byEnd = isByEnd ? (before ?? []) : null;
    const listed: TrackedLease[] = [];
    await eachInSlices(signal, ids, (id) => {
      const known = this.#leases.get(id);
      if (known?.listedAt === askedAt) return;
      if (!known && this.#ended.has(id, askedAt)) return;
      const lease = known ?? this.#add(id, askedAt);
      if (!known) this.#schedule(lease);
      isChanged ||= !known || (isByEnd && before?.[listed.length] !== lease);
      lease.listedAt = askedAt;
      listed.push(lease);
    });
    // A new leader extends all leases.
    const isNewLeader = term > this.#term && this.#term > 0n;
    await eachInSlices(signal, this.#leases.values(), (lease) => {
      // A sorted listing comes from the leader, which does not lag behind an earlier listing.
      const isCertain = lease.heardAt <= askedAt - LAG_MS || (isByEnd && lease.listedAt > -Infinity);
      if (lease.listedAt !== askedAt && isCertain) {
        this.#remove(lease);
        isChanged = true;
      } else if (isNewLeader && this.#isFollowed(lease)) this.#asks.hurry(lease);
      else if (isSwitched) this.#schedule(lease);
    });
    // Set last: a lease must still be in view when it is removed, or nobody is told that it ran out.
    if (isByEnd) this.#byEnd = listed;
    await this.#ended.prune(askedAt, signal);
    this.#untracked = untracked;
    if (isNewLeader && total > 0) this.#newLeaderAt = new Date().toISOString();
    if (term > this.#term) this.#term = term;
    if (isChanged || isNewLeader) this.#rearranged();
  }

  #add(id: bigint, heardAt: number): TrackedLease {
    const lease = new TrackedLease(id, heardAt);
    this.#leases.set(id, lease);
    this.#withoutTtl++;
    this.#ended.delete(lease);
    const reused = hexId(id);
    this.#ranOut = this.#ranOut.filter((each) => each.id !== reused);
    return lease;
  }

  #remove(lease: TrackedLease): void {
    const { id, overdueAnswers, keys, firstKey } = lease;
    lease.isGone = true;
    this.#leases.delete(id);
    this.#asks.delete(lease);
    this.#gone?.(id);
    if (lease.grantedTtl === null) this.#withoutTtl--;
    // Out of sight, or while nobody answered, it may have been renewed and then revoked, or lost in a restore.
    const isWitnessed = this.#visible.has(id) && this.#clock() - lease.heardAt <= WITNESSED_MS;
    // etcd reports a TTL of 0 for at least a second before a lease expires, and leases in view are polled every second.
    if (!isWitnessed || overdueAnswers === 0 || typeof keys !== 'number') return;
    const ranOut = { id: hexId(id), at: new Date().toISOString(), keys, firstKey };
    this.#ranOut = [ranOut, ...this.#ranOut].slice(0, KEPT_RAN_OUT);
  }

  /** Whether etcd is asked for the lease. */
  #isFollowed({ id, grantedTtl }: TrackedLease): boolean {
    return !this.#byEnd || this.#visible.has(id) || (this.#ttlReaders > 0 && grantedTtl === null);
  }

  #schedule(lease: TrackedLease): void {
    if (this.#visible.has(lease.id)) this.#asks.set(lease, nextPoll(lease, true), true);
    else if (this.#isFollowed(lease)) this.#asks.set(lease, nextPollAmong(lease, this.#leases.size), false);
    else {
      this.#asks.delete(lease);
      lease.forgetEnd();
    }
  }

  /** Asks for one lease; never fails. */
  async #ask(lease: TrackedLease): Promise<void> {
    const before = lease.askedAt;
    const askedAt = this.#clock();
    lease.countAt = this.#counter.dueAt(lease);
    const keys = this.#visible.has(lease.id) && askedAt >= lease.countAt;
    lease.askedAt = askedAt;
    try {
      const { signal } = this.#end;
      const life = await (keys
        ? this.#counter.count(lease, signal)
        : this.#source.timeToLive(lease.id, { keys, signal }));
      if (this.#leases.get(lease.id) !== lease) return;
      this.#untold = null;
      const asked = { askedAt, answeredAt: this.#clock() };
      if (keys && lease.hearKeys(life.keys, asked)) this.#changed();
      this.hear(lease.id, asked, heardExpiry(life.ttl, asked), life.grantedTtl);
    } catch (error) {
      if (this.#leases.get(lease.id) !== lease || this.#end.signal.aborted) return;
      if (failureOf(error).code === 'LEASE_NOT_FOUND') {
        this.hearEnd(lease.id);
        return;
      }
      const uncounted = keys && whyUncounted(error);
      if (uncounted) {
        if (lease.hearKeys(uncounted, { askedAt, answeredAt: this.#clock() })) this.#changed();
        lease.askedAt = before;
      } else {
        lease.missAnswer(askedAt);
        if (this.#visible.has(lease.id))
          this.#untold = { since: this.#untold?.since ?? this.#clock(), id: lease.id, error };
        this.#asks.rest(this.#backoff.next());
      }
      this.#schedule(lease);
    }
  }

  /** Another user may read other keys. */
  #countKeysAgain(): void {
    for (const lease of this.#leases.values()) lease.countAt = -Infinity;
  }

  /** A listing alone is not live: it has no times. */
  #listed(): void {
    if (this.#untold && !(this.#visible.has(this.#untold.id) && this.#leases.has(this.#untold.id)))
      this.#untold = null;
    if (this.#untold && this.#clock() - this.#untold.since >= UNTOLD_MS) this.#failed(this.#untold.error);
    else if (this.phase.value.kind !== 'live') this.phase.value = { kind: 'live' };
  }

  #failed(error: unknown): void {
    const failure = failureOf(error);
    const { value } = this.phase;
    const since = value.kind === 'failing' ? value.since : new Date().toISOString();
    this.phase.value = { kind: 'failing', since, failure };
  }

  #isOverdue(): boolean {
    // Among thousands some lease is always about to end, and those in view are asked for anyway.
    if (this.#byEnd) return false;
    const now = this.#clock();
    for (const { expiry } of this.#leases.values()) if (expiry && expiry.latest < now) return true;
    return false;
  }

  #moved(id: bigint): void {
    if (this.#visible.has(id) || this.#leases.size <= GATHERED.above) this.#rearranged();
    else this.#gathering ??= setTimeout(() => this.#rearranged(), GATHERED.ms);
  }

  #rearranged(): void {
    if (this.#gathering) clearTimeout(this.#gathering);
    this.#gathering = null;
    this.#arrangement++;
    this.#changed();
  }

  #changed(): void {
    this.#listeners.emit();
  }
}

/** Why the keys could not be counted; null when the call failed for another reason. */
function whyUncounted(error: unknown): UncountedKeys | null {
  const { code } = failureOf(error);
  if (code === 'PERMISSION_DENIED') return 'denied';
  return code === 'ANSWER_TOO_LARGE' || isOverLimit(error) ? 'too-large' : null;
}

/** A function, because the compiler would otherwise assume that the flag cannot change during an await. */
function isAborted(signal: AbortSignal): boolean {
  return signal.aborted;
}
