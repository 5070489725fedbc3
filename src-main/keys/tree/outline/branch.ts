import { asBuffer } from '../../../base/bytes/buffer';
import { prefixOrdinals } from '../../index/live-keys';
import { nameClass } from './name-class';
import type { Outline } from './outline';
import { JOINED_LEVELS } from './part';

/** A folder and its children in etcd's order; the empty path is the root. Valid as long as the answers of its outline. */
export class Branch {
  /** 0 for the root. */
  readonly level: number;
  /** Its keys, as ordinals `[from, to)`. */
  readonly from: number;
  readonly to: number;
  /** The first key of its first child. A key that equals the path comes before it, and is the folder's own. */
  readonly first: number;
  /** How many children it has. */
  readonly length: number;
  readonly #skipped: number;

  constructor(
    readonly outline: Outline,
    readonly path: Uint8Array,
  ) {
    const { index, segments, keys } = outline;
    const { from, to } = prefixOrdinals(index, path);
    this.level = segments.depth(path);
    this.from = Math.min(from, keys);
    this.to = path.length === 0 || segments.isFolder(path) ? Math.min(to, keys) : this.from;
    this.first = this.from + (this.exists && index.has(path) ? 1 : 0);
    this.#skipped = outline.childrenBefore(this.level, this.first);
    this.length = outline.childrenBefore(this.level, this.to) - this.#skipped;
  }

  get exists(): boolean {
    return this.from < this.to;
  }

  /** Whether it has no row of its own, because it holds nothing but one folder. */
  get isJoined(): boolean {
    const isLink = this.length === 1 && this.first === this.from && this.level < JOINED_LEVELS;
    return this.outline.joinsChains && isLink && this.#pathBelow(this.first) !== null;
  }

  /** Rows below it in the fully open tree. */
  get openRows(): number {
    const { outline, from, to, level } = this;
    return outline.rowsBefore(to) - outline.rowsBefore(from) - outline.rowsDownTo(from, level);
  }

  /** The first key of a child; `to` for the position after the last. */
  childAt(position: number): number {
    return this.outline.childAt(this.level, this.#skipped + position);
  }

  /** The folder of the row below it that holds this key: the last one of a chain. Null when the key is directly in it. */
  below(ordinal: number): Branch | null {
    const path = this.#pathBelow(ordinal);
    const child = path && new Branch(this.outline, path);
    return child?.isJoined ? child.below(ordinal) : child;
  }

  /** The class of the name of the child that holds this key. */
  classOf(ordinal: number): number {
    const { index, segments } = this.outline;
    const [key, path] = [index.view(ordinal), this.#pathBelow(ordinal)];
    return nameClass(key, this.path.length, path ? segments.nameEnd(path) : key.length);
  }

  /** The name of the child that holds this key, with its delimiter, as one character for each byte. */
  segmentOf(ordinal: number): string {
    const key = this.outline.index.view(ordinal);
    const end = this.outline.segments.folderEnd(key, this.level + 1) || key.length;
    return asBuffer(key).toString('latin1', this.path.length, end);
  }

  #pathBelow(ordinal: number): Uint8Array | null {
    const key = this.outline.index.view(ordinal);
    const end = this.outline.segments.folderEnd(key, this.level + 1);
    return end === 0 ? null : key.slice(0, end);
  }
}
