import type { Chunk } from '../../index/chunk';
import { MAX_DEPTH, MAX_FOLDER, type Segments } from '../../../base/bytes/segments';
import { nameClass } from './name-class';

/** Walks from key to key and reports how the folders of each differ from those of the previous one. */
export class Cut {
  /** How many folders the key shares with the previous one. */
  shared = 0;
  /** How many folders it is in. */
  depth = 0;
  /** Whether it has a name after its last folder. */
  isLeaf = false;
  /** The class of its first name below the shared folders. */
  nameClass = 0;
  /** Where its folders end, by their level; 0 at level 0. */
  readonly #ends = new Uint16Array(MAX_DEPTH + 1);
  #bytes: Uint8Array = new Uint8Array();
  #view: DataView = new DataView(this.#bytes.buffer);
  #start = 0;

  constructor(private readonly segments: Segments) {}

  /** Begins a walk at a key of a chunk, or before all keys. */
  startAfter(chunk: Chunk | undefined, at: number): void {
    this.depth = 0;
    if (chunk) this.next(chunk, at);
  }

  next(chunk: Chunk, at: number): void {
    const { bytes } = chunk;
    const ends = this.#ends;
    const start = chunk.start(at);
    const end = chunk.end(at);
    const same = this.#moveTo(bytes, start, Math.min(end - start, ends[this.depth] ?? 0));
    // Folders are split from the left, so those that end within the common prefix are shared.
    let depth = this.depth;
    while ((ends[depth] ?? 0) > same) depth--;
    this.shared = depth;
    const name = start + (ends[depth] ?? 0);
    const limit = Math.min(end, start + MAX_FOLDER);
    let nameEnd = end;
    let from = name;
    while (depth < MAX_DEPTH) {
      const found = this.segments.find(bytes, from, limit);
      if (found < 0) break;
      if (from === name) nameEnd = found;
      from = found + this.segments.widthAt(bytes, found, limit);
      ends[++depth] = from - start;
    }
    this.depth = depth;
    this.isLeaf = from < end;
    this.nameClass = nameClass(bytes, name, nameEnd);
  }

  /** Returns how many of its first `max` bytes the key shares with the previous one. Compares four at a time. */
  #moveTo(bytes: Uint8Array, start: number, max: number): number {
    const other = this.#view;
    const otherStart = this.#start;
    if (bytes !== this.#bytes) {
      this.#bytes = bytes;
      this.#view = new DataView(bytes.buffer, bytes.byteOffset, bytes.length);
    }
    this.#start = start;
    const own = this.#view;
    let same = 0;
    while (same + 4 <= max && own.getInt32(start + same, true) === other.getInt32(otherStart + same, true))
      same += 4;
    while (same < max && own.getUint8(start + same) === other.getUint8(otherStart + same)) same++;
    return same;
  }
}
