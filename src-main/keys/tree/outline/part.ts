import { type Chunk, type ChunkEdit, SPARE_KEYS } from '../../index/chunk';
import { MAX_DEPTH } from '../../../base/bytes/segments';
import type { Cut } from './cut';

/** The bytes of a key's record: see the methods of the same names. NAME also has the bit LEAF. */
const SHARED = 0;
const DEPTH = 1;
const NAME = 2;
const ROWS = 3;
const RECORD = 4;
const LEAF = 0x80;

const NO_RECORDS = new Uint8Array();

/** Folders from this level on are never joined, so that a bit for each level fits into a small integer. */
export const JOINED_LEVELS = 30;

/**
 * A bit for each level at which a key's folder has a further child after that key. A folder without one is a link of a
 * chain. Null where chains are not joined.
 */
export type Forks = number | null;

/** The folders of one chunk's keys, in four bytes a key. Valid while it has the chunk's stamp. */
export class Part {
  stamp = -1;
  count = 0;
  /** How many folders begin with its keys. */
  folderCount = 0;
  /** Rows of the fully open tree, and the forks of the key before its first. Both are known after `countRows`. */
  rowCount = 0;
  forksBefore: Forks = null;
  #forksAfter: Forks | undefined;
  #ownForks: Forks = null;
  #records = NO_RECORDS;
  /** No key shares fewer folders. After a deletion, all may share more. */
  #minShared = 0;
  /** By level; filled on demand. */
  #children: number[] = [];

  /** Catches up with its chunk. After a few edits it visits only the keys beside them. */
  update(chunk: Chunk, before: Chunk | undefined, cut: Cut): void {
    const edits = chunk.editsSince(this.stamp);
    this.#fit(edits ? this.count + edits.length : chunk.count);
    const read = (from: number, to: number) => {
      if (from === 0) cut.startAfter(before, (before?.count ?? 0) - 1);
      else cut.startAfter(chunk, from - 1);
      for (let at = from; at < to; at++) {
        cut.next(chunk, at);
        this.#note(at, cut);
      }
    };
    if (edits) for (const at of this.#follow(edits)) read(at, at + 1);
    else {
      [this.count, this.folderCount, this.#minShared, this.#children] = [chunk.count, 0, MAX_DEPTH, []];
      read(0, chunk.count);
    }
    this.stamp = chunk.stamp;
    this.#forksAfter = undefined;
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
  children(level: number, to = this.count): number {
    if (level < this.#minShared) return 0;
    return to === this.count ? (this.#children[level] ??= this.#count(level, to)) : this.#count(level, to);
  }

  /** Counts the rows of each key, given the forks of the last one. Costs nothing when those that matter are as before. */
  countRows(forksAfter: Forks): void {
    // Folders that began before this chunk have their rows there.
    const passing =
      forksAfter === null ? 0 : forksAfter & ((1 << Math.min(this.#minShared + 1, JOINED_LEVELS)) - 1);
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

  /** Moves the records as the keys moved. Returns the keys that are new or have another key before them. */
  #follow(edits: readonly ChunkEdit[]): readonly number[] {
    let unread: number[] = [];
    for (const { at, isInsert } of edits) {
      const [own, next, end] = [RECORD * at, RECORD * (at + 1), RECORD * this.count];
      // These are gone, or get another key before them.
      const lost = [at, ...(isInsert ? [] : [at + 1])].filter((key) => key < this.count);
      for (const key of lost) if (!unread.includes(key)) this.#tally(key, -1);
      if (isInsert) this.#records.copyWithin(next, own, end);
      else this.#records.copyWithin(own, next, end);
      const by = isInsert ? 1 : -1;
      this.count += by;
      const moved = unread.filter((key) => !lost.includes(key)).map((key) => (key > at ? key + by : key));
      unread = [...moved, ...[at, ...(isInsert ? [at + 1] : [])].filter((key) => key < this.count)];
    }
    return unread;
  }

  #note(at: number, { shared, depth, nameClass, isLeaf }: Cut): void {
    const record = RECORD * at;
    this.#records[record + SHARED] = shared;
    this.#records[record + DEPTH] = depth;
    this.#records[record + NAME] = nameClass | (isLeaf ? LEAF : 0);
    if (shared < this.#minShared) this.#minShared = shared;
    this.#tally(at, 1);
  }

  /** Adds a key's record to the sums, or takes it out of them. */
  #tally(at: number, sign: 1 | -1): void {
    const [shared, children] = [this.shared(at), this.#children];
    this.folderCount += sign * (this.depth(at) - shared);
    for (let level = shared; level < children.length; level++) {
      const known = children[level];
      if (known !== undefined) children[level] = known + sign;
    }
  }

  /** Makes room for so many keys, and frees what is far beyond that. */
  #fit(keys: number): void {
    const spare = this.#records.length / RECORD - keys;
    if (spare >= 0 && spare <= 2 * SPARE_KEYS) return;
    const records = new Uint8Array(RECORD * (keys + SPARE_KEYS));
    records.set(this.#records.subarray(0, records.length));
    this.#records = records;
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
