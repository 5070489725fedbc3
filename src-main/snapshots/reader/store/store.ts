import type { KeyRange } from '@shared/contract/keys';
import { endOf } from '@shared/key-ranges';
import type { Changes } from './changes';
import { sortedOrder } from './key-names';
import { firstWhere } from './packed';

/** Some keys that follow each other, by their ranks in etcd's order. `to` is not one of them. */
export interface Ranks {
  readonly from: number;
  readonly to: number;
}

/** A range of more keys is cut from the listing of its whole revision, so that each of its pages is counted at no cost. */
const FEW_KEYS = 2048;
/** How many listings are kept. Each takes 4 bytes a key. */
const LISTINGS = 4;

/** Finds what the keys were at each revision. Its results are the numbers of `changes`. */
export class Store {
  /** The last revision. */
  readonly revision: number;
  /** The IDs of all keys that ever existed, by rank, and the reverse. */
  readonly #ids: Uint32Array;
  readonly #ranks: Uint32Array;
  /** All changes by rank, then by time, and where those of each rank start. */
  readonly #byKey: Uint32Array;
  readonly #starts: Uint32Array;
  readonly #listings = new Map<number, Uint32Array>();

  /** `compacted` is the oldest revision that may be read, or 0. */
  constructor(
    readonly changes: Changes,
    readonly compacted: number,
  ) {
    // A compaction may have removed the last changes.
    this.revision = Math.max(changes.lastRevision, compacted, 1);
    this.#ids = sortedOrder(changes.names);
    this.#ranks = new Uint32Array(this.#ids.length);
    this.#ids.forEach((id, rank) => (this.#ranks[id] = rank));

    // A counting sort. Each rank is filled from its end, which leaves its start behind.
    const starts = new Uint32Array(this.#ids.length + 1);
    const add = (rank: number, count: number) => (starts[rank] = (starts[rank] ?? 0) + count);
    for (let change = 0; change < changes.length; change++) add(this.rankOf(change), 1);
    for (let rank = 1; rank < starts.length; rank++) add(rank, starts[rank - 1] ?? 0);
    this.#byKey = new Uint32Array(changes.length);
    for (let change = changes.length - 1; change >= 0; change--)
      this.#byKey[add(this.rankOf(change), -1)] = change;
    this.#starts = starts;
  }

  rankOf(change: number): number {
    return this.#ranks[this.changes.keyId(change)] ?? 0;
  }

  ranksOf(range: KeyRange): Ranks {
    const [from, end] = [this.#firstFrom(range.key), endOf(range)];
    return { from, to: Math.max(from, end === null ? this.#ids.length : this.#firstFrom(end)) };
  }

  /** The put that gave a key its value at a revision; null when it did not exist then. */
  putAt(rank: number, revision: number): number | null {
    const { changes } = this;
    const [from, to] = [this.#starts[rank] ?? 0, this.#starts[rank + 1] ?? 0];
    const later = firstWhere(from, to, (place) => changes.revision(this.#byKey[place] ?? 0) > revision);
    const change = this.#byKey[later - 1] ?? 0;
    return later === from || changes.isDeletion(change) ? null : change;
  }

  /** As `putAt` for all keys of a range that existed then, in order. The result is shared: do not change it. */
  putsAt(range: KeyRange, revision: number): Uint32Array {
    const ranks = this.ranksOf(range);
    if (ranks.to - ranks.from <= FEW_KEYS) return this.#list(ranks, revision);
    const all = this.listing(revision);
    const placeOf = (rank: number) =>
      firstWhere(0, all.length, (place) => this.rankOf(all[place] ?? 0) >= rank);
    return all.subarray(placeOf(ranks.from), placeOf(ranks.to));
  }

  /** As `putsAt`, for all keys. */
  listing(revision: number): Uint32Array {
    const listings = this.#listings;
    const listing = listings.get(revision) ?? this.#list({ from: 0, to: this.#ids.length }, revision);
    listings.delete(revision);
    listings.set(revision, listing);
    const [leastRecent = revision] = listings.keys();
    if (listings.size > LISTINGS) listings.delete(leastRecent);
    return listing;
  }

  #list({ from, to }: Ranks, revision: number): Uint32Array {
    const puts = new Uint32Array(to - from);
    let count = 0;
    for (let rank = from; rank < to; rank++) {
      const put = this.putAt(rank, revision);
      if (put !== null) puts[count++] = put;
    }
    return puts.subarray(0, count);
  }

  #firstFrom(key: Uint8Array): number {
    const { names } = this.changes;
    return firstWhere(0, this.#ids.length, (rank) => names.view(this.#ids[rank] ?? 0).compare(key) >= 0);
  }
}
