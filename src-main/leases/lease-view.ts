import { type LeaseRow, MAX_VISIBLE } from '@shared/contract/leases';
import type { Disposable } from '../base/lifecycle';
import { Listeners } from '../base/listeners';
import type { ListSource } from '../base/list';
import { pause } from '../base/live';
import type { ExpectedCluster } from '../etcd/expected-cluster';
import type { ConnectionLeases } from './connection-leases';
import type { LeaseTracker } from './lease-tracker';
import { type LeaseOrder, ordered } from './lease-order';
import { rowOf } from './row';
import { type LeaseSearch, readLeaseSearch } from './search';
import type { TrackedLease } from './tracked-lease';

/** Sorting the leases, and searching their keys, each take at most about one part in this many of the time. */
const SHARE = 10;
/** The shortest pause between two searches for keys. Milliseconds. */
const KEYS_AGAIN_MS = 2000;
/** Rows count as in view once the list has stood still for so long, so that those flying by cost no call. Milliseconds. */
const STILL_MS = 120;

interface SortBegun {
  readonly startedAt: number;
  /** The leases beyond those that are kept track of, and in a search by TTL those whose TTL is not known yet. */
  readonly unsearched: number;
}

/** The leases of a connection in an order, as a live list. Rows in view, as set by `look`, are kept up to date. */
export class LeaseView implements ListSource<LeaseRow> {
  readonly dropped = 0;
  readonly #leases: ConnectionLeases;
  readonly #order: LeaseOrder;
  readonly #held: { readonly tracker: LeaseTracker } & Disposable;
  readonly #told: Disposable;
  readonly #listeners = new Listeners();
  readonly #ended: () => void;
  readonly #end = new AbortController();
  readonly #ttls: Disposable | null;
  readonly #isByTtl: boolean;
  #finds: (lease: TrackedLease) => boolean;
  #shown: readonly TrackedLease[] = [];
  #unsearched = 0;
  #version = 0;
  /** The tracker's arrangement that was sorted last; null when the search has found other leases since. */
  #arrangement: number | null = null;
  /** A sort in slices that is under way. */
  #sorting: Promise<void> | null = null;
  /** The pause after a long sort. */
  #resting: NodeJS.Timeout | null = null;
  #scrolling: NodeJS.Timeout | null = null;
  #visibleRange: { readonly from: number; readonly to: number } = { from: 0, to: 0 };
  /** Resolves when the list has what is known so far. Rejects when a search for keys fails. */
  readonly ready: Promise<void>;

  constructor(leases: ConnectionLeases, order: LeaseOrder, ended: () => void = () => undefined) {
    this.#leases = leases;
    this.#order = order;
    this.#ended = ended;
    this.#held = leases.hold();
    const search = readLeaseSearch(order.search);
    this.#finds = search.kind === 'key' ? () => false : search.finds;
    this.#isByTtl = search.kind === 'ttl';
    this.#ttls = this.#isByTtl || order.sort === 'granted' ? this.#held.tracker.readTtls() : null;
    this.#told = leases.onChange(() => this.#tell());
    this.ready = this.#open(search);
  }

  /** The leases that it shows now, the cluster and history that they belong to, and how many others its search could not look at. */
  get listed(): {
    readonly ids: readonly bigint[];
    readonly expected: ExpectedCluster;
    readonly unsearched: number;
  } {
    this.#refresh();
    return {
      ids: this.#shown.flatMap(({ id, isGone }) => (isGone ? [] : id)),
      expected: this.#held.tracker.listedFrom,
      unsearched: this.#unsearched,
    };
  }

  get length(): number {
    this.#refresh();
    return this.#shown.length;
  }

  get version(): number {
    return this.#version;
  }

  rows(from: number, to: number): readonly LeaseRow[] {
    this.#refresh();
    const at = this.#leases.clock();
    return this.#shown
      .slice(Math.max(from, 0), Math.max(to, 0))
      .map((lease) => rowOf(lease, this.#leases.keepAliveOf(lease.id), at));
  }

  /** Declares that rows `[from, to)` are in view from now on. */
  look(from: number, to: number): void {
    this.#visibleRange = { from, to: Math.min(to, from + MAX_VISIBLE) };
    this.#refresh();
    if (this.#scrolling) clearTimeout(this.#scrolling);
    else this.#reportVisible();
    this.#scrolling = setTimeout(() => {
      this.#scrolling = null;
      this.#reportVisible();
    }, STILL_MS);
  }

  /** The row of a lease; null when it is not shown. */
  find(id: bigint): number | null {
    this.#refresh();
    const row = this.#shown.findIndex((lease) => lease.id === id);
    return row < 0 ? null : row;
  }

  onChange(listener: () => void): Disposable {
    return this.#listeners.add(listener);
  }

  async dispose(): Promise<void> {
    if (this.#end.signal.aborted) return;
    this.#end.abort();
    for (const timer of [this.#resting, this.#scrolling]) if (timer) clearTimeout(timer);
    this.#listeners.clear();
    this.#ended();
    this.#held.tracker.look(this, []);
    await this.#ttls?.dispose();
    await this.#told.dispose();
    await this.#held.dispose();
  }

  async #open(search: LeaseSearch): Promise<void> {
    if (search.kind === 'key') await this.#findKeys(search.prefix);
    this.#refresh();
    await this.#sorting;
    if (search.kind === 'key') void this.#followKeys(search.prefix);
  }

  async #findKeys(prefix: Uint8Array): Promise<void> {
    const ids = await this.#leases.source.ofKeys(prefix, this.#end.signal);
    const { clusterId, epoch } = this.#leases.source.present();
    const { tracker } = this.#held;
    this.#finds = ({ id }) =>
      ids.has(id) && tracker.listedFrom.clusterId === clusterId && tracker.listedFrom.epoch === epoch;
    this.#arrangement = null;
    this.#tell();
  }

  async #followKeys(prefix: Uint8Array): Promise<void> {
    const { signal } = this.#end;
    await pause(KEYS_AGAIN_MS, signal);
    while (!signal.aborted) {
      const askedAt = this.#leases.clock();
      // After a failure the list keeps what was found; the status says when nobody answers.
      const tookMs = await this.#findKeys(prefix).then(
        () => this.#leases.clock() - askedAt,
        // A pass that failed later than this has waited for an outage to end, which says nothing about its cost.
        () => Math.min(this.#leases.clock() - askedAt, KEYS_AGAIN_MS / 2),
      );
      await pause(Math.max(KEYS_AGAIN_MS, SHARE * tookMs), signal);
    }
  }

  #tell(): void {
    this.#version++;
    this.#listeners.emit();
  }

  /** Sorts after changes: a few thousand leases at once, more in slices and less often. */
  #refresh(): void {
    const { tracker } = this.#held;
    if (this.#arrangement === tracker.arrangement || this.#sorting || this.#resting) return;
    this.#arrangement = tracker.arrangement;
    const startedAt = this.#leases.clock();
    const sorted = ordered(tracker, this.#order, this.#finds, this.#end.signal);
    const { count, unread } = tracker.status;
    const begun = { startedAt, unsearched: count - tracker.leases.size + (this.#isByTtl ? unread : 0) };
    if (sorted instanceof Promise) this.#sorting = this.#showLater(sorted, begun);
    else this.#show(sorted, begun);
  }

  async #showLater(sorted: Promise<readonly TrackedLease[]>, begun: SortBegun): Promise<void> {
    // It fails only when the list is closed.
    this.#show(await sorted.catch(() => []), begun);
    this.#sorting = null;
    this.#tell();
  }

  #show(sorted: readonly TrackedLease[], { startedAt, unsearched }: SortBegun): void {
    if (this.#end.signal.aborted) return;
    this.#shown = sorted;
    this.#unsearched = unsearched;
    this.#reportVisible();
    const tookMs = this.#leases.clock() - startedAt;
    // A few milliseconds delay nobody.
    if (tookMs < 5) return;
    this.#resting = setTimeout(() => {
      this.#resting = null;
      if (this.#arrangement !== this.#held.tracker.arrangement) this.#tell();
    }, SHARE * tookMs);
  }

  #reportVisible(): void {
    const { from, to } = this.#visibleRange;
    this.#held.tracker.look(
      this,
      this.#shown.slice(from, to).map(({ id }) => id),
    );
  }
}
