import type { Chunk } from '../../index/chunk';
import type { Cut } from './cut';

/** The bytes of a key's record: see the methods of the same names. NAME also has the bit LEAF. */
const SHARED = 0;
const DEPTH = 1;
const NAME = 2;
const ROWS = 3;
const RECORD = 4;
const LEAF = 0x80;

/** Folders from this level on are never joined, so that a bit for each level fits into a small integer. */
export const JOINED_LEVELS = 30;

/**
 * A bit for each level at which a key's folder has a further child after that key. A folder without one is a link of a
 * chain. Null where chains are not joined.
 */
export type Forks = number | null;

/** The folders of one chunk's keys, in four bytes a key. Valid as long as the chunk's stamp. */
export class Part {
  readonly stamp: number;
  readonly count: number;
  /** How many folders begin with its keys. */
  readonly folderCount: number = 0;
  /** Rows of the fully open tree, and the forks of the key before its first. Both are known after `countRows`. */
  rowCount = 0;
  forksBefore: Forks = null;
  #forksAfter: Forks | undefined;
  #ownForks: Forks = null;
  readonly #records: Uint8Array;
  readonly #leastShared: number = 0xff;
  /** By level; filled on demand. */
  readonly #children: number[] = [];

  /** `cut` stands at the key before the chunk. */
  constructor(chunk: Chunk, cut: Cut) {
    this.stamp = chunk.stamp;
    this.count = chunk.count;
    const records = (this.#records = new Uint8Array(RECORD * chunk.count));
    for (let at = 0; at < this.count; at++) {
      cut.next(chunk, at);
      records[RECORD * at + SHARED] = cut.shared;
      records[RECORD * at + DEPTH] = cut.depth;
      records[RECORD * at + NAME] = cut.nameClass | (cut.isLeaf ? LEAF : 0);
      this.folderCount += cut.depth - cut.shared;
      if (cut.shared < this.#leastShared) this.#leastShared = cut.shared;
    }
  }

  /** How many folders a key shares with the key before it. */
  shared(at: number): number {
    return this.#records[RECORD * at + SHARED] ?? 0;
  }

  /** How many folders a key is in. */
  depth(at: number): number {
    return this.#records[RECORD * at + DEPTH] ?? 0;
  }

  /** The class of a key's first name below the shared folders. */
  name(at: number): number {
    return (this.#records[RECORD * at + NAME] ?? 0) & ~LEAF;
  }

  /** Rows of the fully open tree that begin with a key: its new folders, and its own. */
  rows(at: number): number {
    return this.#records[RECORD * at + ROWS] ?? 0;
  }

  /** How many keys before `to` begin a child of a folder at that level. */
  children(level: number, to: number): number {
    if (level < this.#leastShared) return 0;
    return to === this.count ? (this.#children[level] ??= this.#count(level, to)) : this.#count(level, to);
  }

  /** Counts the rows of each key, given the forks of the last one. Costs nothing when those that matter are as before. */
  countRows(forksAfter: Forks): void {
    // Folders that began before this chunk have their rows there.
    const passing =
      forksAfter === null ? 0 : forksAfter & ((1 << Math.min(this.#leastShared + 1, JOINED_LEVELS)) - 1);
    const own = forksAfter === null ? null : forksAfter - passing;
    if (own !== this.#forksAfter) this.#countRows(own);
    this.forksBefore = this.#ownForks === null ? null : this.#ownForks | passing;
  }

  #countRows(forksAfter: Forks): void {
    let forks = (this.#forksAfter = forksAfter);
    this.rowCount = 0;
    for (let at = this.count - 1; at >= 0; at--) {
      const own = (this.#records[RECORD * at + NAME] ?? 0) & LEAF ? 1 : 0;
      const rows = this.#folderRows(at, this.depth(at), forks) + own;
      this.#records[RECORD * at + ROWS] = rows;
      this.rowCount += rows;
      forks = stepBack(forks, this.shared(at));
    }
    this.#ownForks = forks;
  }

  /** The forks that its rows were counted with. */
  get forksAfter(): Forks {
    return this.#forksAfter ?? null;
  }

  /** How many of a key's rows are folders at that level or above. */
  rowsDownTo(at: number, level: number): number {
    let forks = this.forksAfter;
    for (let later = this.count - 1; forks !== null && later > at; later--)
      forks = stepBack(forks, this.shared(later));
    return this.#folderRows(at, level, forks);
  }

  #folderRows(at: number, deepest: number, forks: Forks): number {
    let rows = 0;
    for (let level = this.shared(at) + 1; level <= deepest; level++)
      if (forks === null || level >= JOINED_LEVELS || level === this.depth(at) || (forks >> level) & 1)
        rows++;
    return rows;
  }

  #count(level: number, to: number): number {
    let count = 0;
    for (let at = 0; at < to; at++) if (this.shared(at) <= level) count++;
    return count;
  }
}

/** The forks of the previous key: the last shared folder has a further child, and those below it end. */
function stepBack(forks: Forks, shared: number): Forks {
  if (forks === null || shared >= JOINED_LEVELS) return forks;
  return (forks & ((1 << shared) - 1)) | (1 << shared);
}
