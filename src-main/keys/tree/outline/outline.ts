import type { Chunk } from '../../index/chunk';
import type { KeyIndex } from '../../index/key-index';
import type { Segments } from '../../../base/bytes/segments';
import { Cut } from './cut';
import { type Forks, Part } from './part';
import { countWhile, RunningSums, sums } from './sums';

/** Chunks between two checks of the clock. */
const LOOK_EVERY = 8;
/** This many new keys are covered at once, in a few milliseconds. */
const FOLLOWED_KEYS = 20_000;

/**
 * The folders of a key index, without an object for any folder. A key that shares at most `n` folders with the key before
 * it begins a new child of its folder at level `n` (0 is the root). So children and rows are found by sums over chunks and
 * a look into one chunk. Answers cover the first `keys` keys, more with each `advance`, and are valid until the index
 * changes again.
 */
export class Outline {
  readonly #known = new WeakMap<Chunk, Part>();
  readonly #parts: Part[] = [];
  readonly #stamps: number[] = [];
  readonly #cut: Cut;
  #keys = 0;
  /** The version of the index that it covers completely. */
  #version = -1;
  /** Rows before each chunk, and for each level the children before each chunk. Filled on demand. */
  #rowsBefore: number[] | null = null;
  readonly #childrenBefore = new Map<number, RunningSums>();

  /** `joinsChains`: whether a folder that holds nothing but one folder shares its row with it. */
  constructor(
    readonly index: KeyIndex,
    readonly segments: Segments,
    readonly joinsChains = false,
  ) {
    this.#cut = new Cut(segments);
  }

  /** How many keys it covers, counted from the first. */
  get keys(): number {
    return this.#keys;
  }

  /** About how many changes it has missed since it was complete; 0 while it is not. */
  get missed(): number {
    return this.#version < 0 ? 0 : this.index.version - this.#version;
  }

  /**
   * Applies changes to the keys it covers, and covers more keys until `deadline` (of `performance.now()`). True when it
   * covers all. Reads only the chunks that changed.
   */
  advance(deadline: number): boolean {
    const { stamps, version, size } = this.index;
    if (this.#version === version) return true;
    const parts = this.#parts;
    // A complete outline stays complete when chunks split, or its last rows would come and go.
    const isFollowing = this.#version >= 0 && size - this.#keys < FOLLOWED_KEYS;
    const covered = isFollowing ? stamps.length : parts.length;
    let place = 0;
    for (; place < stamps.length; place++) {
      if (place >= covered && place % LOOK_EVERY === 0 && performance.now() > deadline) break;
      if (this.#stamps[place] !== stamps[place]) this.#renew(place);
    }
    parts.length = this.#stamps.length = place;
    const isDone = place === stamps.length;
    this.#keys = isDone ? size : this.index.startOf(place);
    this.#version = isDone ? version : -1;
    this.#rowsBefore = null;
    return isDone;
  }

  /** Rows of the fully open tree that begin before that key. */
  rowsBefore(ordinal: number): number {
    const { part, place, at } = this.#find(ordinal);
    let rows = this.#rowsByChunk()[place] ?? 0;
    for (let key = 0; part && key < at; key++) rows += part.rows(key);
    return rows;
  }

  /** Rows of the fully open tree that begin with that key and are folders at that level or above. */
  rowsDownTo(ordinal: number, level: number): number {
    this.#rowsByChunk();
    const { part, at } = this.#find(ordinal);
    return part?.rowsDownTo(at, level) ?? 0;
  }

  /** Keys before that one that begin a child of a folder at that level. */
  childrenBefore(level: number, ordinal: number): number {
    const { part, place, at } = this.#find(ordinal);
    return this.#childrenByChunk(level).before(place) + (part?.children(level, at) ?? 0);
  }

  /** The key that begins the `nth` such child, from 0. */
  childAt(level: number, nth: number): number {
    const children = this.#childrenByChunk(level);
    const place = countWhile(this.#parts.length, (at) => children.before(at + 1) <= nth);
    const part = this.#parts[place];
    if (!part) return this.#keys;
    let rest = nth - children.before(place);
    let at = 0;
    while (part.shared(at) > level || rest-- > 0) at++;
    return this.index.startOf(place) + at;
  }

  /** How many folders begin with the keys in `[from, to)`. */
  foldersIn(from: number, to: number): number {
    let count = 0;
    for (const { part, first, end } of this.spans(from, to)) {
      if (end - first === part.count) count += part.folderCount;
      else for (let at = first; at < end; at++) count += part.depth(at) - part.shared(at);
    }
    return count;
  }

  /** The keys in `[from, to)` that come first in a folder, with the number of folders they share. */
  *folderStarts(from: number, to: number): Generator<{ ordinal: number; shared: number }> {
    for (const { part, start, first, end } of this.spans(from, to))
      for (let at = first; part.folderCount > 0 && at < end; at++)
        if (part.depth(at) > part.shared(at)) yield { ordinal: start + at, shared: part.shared(at) };
  }

  /** The keys in `[from, to)`, chunk by chunk. */
  *spans(from: number, to: number): Generator<Span> {
    for (let place = this.index.chunkOf(from); place < this.#parts.length; place++) {
      const part = this.#parts[place];
      const start = this.index.startOf(place);
      if (!part || start >= to) return;
      yield { part, start, first: Math.max(from - start, 0), end: Math.min(part.count, to - start) };
    }
  }

  /** Beyond the keys that it covers, `part` is undefined. */
  #find(ordinal: number): { part: Part | undefined; place: number; at: number } {
    const place = ordinal < this.#keys ? this.index.chunkOf(ordinal) : this.#parts.length;
    const part = this.#parts[place];
    return { part, place, at: part ? ordinal - this.index.startOf(place) : 0 };
  }

  #childrenByChunk(level: number): RunningSums {
    const known = this.#childrenBefore.get(level);
    if (known) return known;
    const children = new RunningSums((place) => this.#parts[place]?.children(level) ?? 0);
    this.#childrenBefore.set(level, children);
    return children;
  }

  /** Goes backwards, since later keys decide whether a folder has a second child. */
  #rowsByChunk(): number[] {
    if (this.#rowsBefore) return this.#rowsBefore;
    this.#parts.reduceRight<Forks>(
      (forks, part) => {
        part.countRows(forks);
        return part.forksBefore;
      },
      this.joinsChains ? 0 : null,
    );
    return (this.#rowsBefore = sums(this.#parts, (part) => part.rowCount));
  }

  /** The chunk at that place has changed, or is another one. */
  #renew(place: number): void {
    const { chunks } = this.index;
    const chunk = chunks[place];
    if (!chunk) return;
    this.#parts[place] = this.#partOf(chunk, chunks[place - 1]);
    this.#stamps[place] = chunk.stamp;
    for (const children of this.#childrenBefore.values()) children.changed(place);
  }

  #partOf(chunk: Chunk, before: Chunk | undefined): Part {
    const part = this.#known.get(chunk) ?? new Part();
    if (part.stamp === chunk.stamp) return part;
    const isNew = part.count === 0;
    part.update(chunk, before, this.#cut);
    // Mostly right. Otherwise "expand all" would count the rows of all keys in one go.
    if (isNew) part.countRows(this.joinsChains ? 0 : null);
    this.#known.set(chunk, part);
    return part;
  }
}

/** The keys `[first, end)` of a part whose key 0 has the ordinal `start`. */
export interface Span {
  readonly part: Part;
  readonly start: number;
  readonly first: number;
  readonly end: number;
}
