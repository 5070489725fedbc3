import type { KeyRange } from '@shared/contract/keys';
import type { Entry } from '../../base/bytes/entry';
import type { Segments } from '../../base/bytes/segments';
import { databaseBytes } from '../../etcd/calls/page-limit';
import { replay, searchBytes, searchStart } from '../../etcd/past/replay';
import type { Reader, Revisions } from '../../etcd/past/span';

/** What was written to a key, or to the short-lived keys of a folder. */
export interface Changes {
  puts: number;
  deletions: number;
  bytes: number;
}

export interface ChangesAt extends Changes {
  readonly key: Uint8Array;
}

interface Tracked extends Changes {
  /** Whether its first change created it. */
  readonly isNew: boolean;
  isDeleted: boolean;
}

const MAX_KEYS = 50_000;
/** What etcd holds in memory for an event, besides its key and value. Bytes. */
const PER_EVENT = 250;
/** The first replay's revisions, and how many times as many the next may have. */
const [FIRST_STRETCH, MAX_GROWTH] = [16, 8];

const nameOf = (key: Uint8Array) => Buffer.from(key.buffer, key.byteOffset, key.length).toString('latin1');
const keyOf = (name: string) => Buffer.from(name, 'latin1');

/** Every change after a revision, added up by key, in bounded memory. A key has either all of its changes here, or none. */
export class RecentChanges {
  /** What etcd had to load for them. Bytes. */
  loaded = 0;
  /** Whether no key was left out. */
  isComplete = true;
  readonly #keys = new Map<string, Tracked>();
  readonly #folders = new Map<string, Changes>();
  #isFull = false;

  constructor(
    readonly after: bigint,
    private readonly segments: Segments,
    private readonly maxKeys = MAX_KEYS,
  ) {}

  take({ key, value, version }: Entry, isDeleted: boolean): void {
    this.loaded += key.length + value.length + PER_EVENT;
    const name = nameOf(key);
    const tracked = this.#keys.get(name) ?? this.#admit(name, version === 1n);
    if (!tracked) return;
    tracked[isDeleted ? 'deletions' : 'puts']++;
    tracked.bytes += key.length + value.length;
    tracked.isDeleted = isDeleted;
  }

  /** In key order. */
  get ofKeys(): ChangesAt[] {
    return inOrder(this.#keys);
  }

  /** Keys that came and went, and had to give up their names. In key order. */
  get ofFolders(): ChangesAt[] {
    return inOrder(this.#folders);
  }

  #admit(name: string, isNew: boolean): Tracked | null {
    if (!this.#isFull && this.#keys.size >= this.maxKeys) this.#foldShortLived();
    if (this.#isFull) {
      this.isComplete = false;
      return null;
    }
    const tracked = { puts: 0, deletions: 0, bytes: 0, isNew, isDeleted: false };
    this.#keys.set(name, tracked);
    return tracked;
  }

  /** Only a replay sees keys that came and went, so their sums must stay. Reads at a revision find all others. */
  #foldShortLived(): void {
    for (const [name, tracked] of this.#keys) {
      if (!tracked.isNew || !tracked.isDeleted) continue;
      this.#keys.delete(name);
      this.#addToFolder(name, this.segments.depth(keyOf(name)), tracked);
    }
    this.#isFull = this.#keys.size > this.maxKeys * 0.9;
    while (this.#folders.size > this.maxKeys / 10) this.#foldDeepest();
  }

  #foldDeepest(): void {
    const all = [...this.#folders].map(([name, sum]) => ({
      name,
      sum,
      depth: this.segments.depth(keyOf(name)),
    }));
    const deepest = all.reduce((most, { depth }) => Math.max(most, depth), 0);
    for (const { name, sum } of all.filter(({ depth }) => depth === deepest)) {
      this.#folders.delete(name);
      this.#addToFolder(name, deepest - 1, sum);
    }
  }

  #addToFolder(name: string, depth: number, { puts, deletions, bytes }: Changes): void {
    const folder = name.slice(0, this.segments.folderEnd(keyOf(name), depth));
    const sum = this.#folders.get(folder) ?? { puts: 0, deletions: 0, bytes: 0 };
    this.#folders.set(folder, {
      puts: sum.puts + puts,
      deletions: sum.deletions + deletions,
      bytes: sum.bytes + bytes,
    });
  }
}

function inOrder(changes: ReadonlyMap<string, Changes>): ChangesAt[] {
  return [...changes]
    .sort(([a], [b]) => (a < b ? -1 : 1))
    .map(([name, { puts, deletions, bytes }]) => ({ key: keyOf(name), puts, deletions, bytes }));
}

interface Search {
  readonly ranges: readonly KeyRange[];
  readonly revisions: Revisions;
  readonly depth: number;
  readonly segments: Segments;
}

/**
 * Replays as many of the latest changes as etcd can afford at that depth. The latest may be far larger than the average, as when a
 * client is filling the database. So in a large database, each replay measures how far back the next one may begin.
 */
export async function readRecentChanges(reader: Reader, { ranges, revisions, depth, segments }: Search) {
  const { newest } = revisions;
  const most = Number(newest - (await searchStart(reader, revisions, depth)));
  const budget = searchBytes(depth);
  const isSmall = ((await databaseBytes(reader.client, reader.signal)) ?? Infinity) <= budget;
  for (let stretch = isSmall ? most : Math.min(FIRST_STRETCH, most); ;) {
    const changes = new RecentChanges(newest - BigInt(stretch), segments);
    const take = changes.take.bind(changes);
    await replay(reader, { ranges, after: changes.after, upTo: newest, take });
    const growth = Math.min(MAX_GROWTH, budget / changes.loaded);
    const next = Math.min(most, Math.floor(stretch * growth));
    if (next <= stretch || (growth < 2 && next < most)) return changes;
    stretch = next;
  }
}
