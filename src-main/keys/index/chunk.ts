import { type KeyRun, RUN_KEYS } from '../../base/bytes/key-run';

/** Maximum keys of a chunk, which one insert may move. Twice what a listing puts in, so that chunks rarely split or join. */
export const CHUNK_KEYS = 2 * RUN_KEYS;
/** The per-key arrays of a chunk have room for this many more keys. */
export const SPARE_KEYS = 16;
/** A chunk with more bytes takes no further key; a single longer key still gets a chunk of its own. */
export const CHUNK_BYTES = 64 * 1024;

/** From about this length on, Node compares keys faster than a loop does: a megabyte in 0.05 ms and not in 1.6. Bytes. */
const LONG = 100;

/** A chunk of more than `SMALL` bytes reserves this share for further keys. */
const SPARE = 0.03;
const SMALL = 1024;

/** How many edits a chunk remembers. A reader that missed more reads all its keys again. */
const KEPT_EDITS = 4;

/** One key that was inserted or deleted at a position, while the chunk had the stamp `since`. */
export interface ChunkEdit {
  readonly since: number;
  readonly at: number;
  readonly isInsert: boolean;
}

/**
 * A run of neighbouring keys in etcd's byte order, packed: their bytes end to end, and where each ends. Creates no
 * object for a key. Positions are `[0, count)`; the caller keeps the order.
 */
export class Chunk {
  /** Changes whenever its keys change, or the key before its first. No two chunks of an index have the same. */
  stamp = 0;
  #edits: ChunkEdit[] | null = null;
  #count = 0;
  #bytes: Uint8Array;
  #ends: Uint16Array | Uint32Array;

  /** An empty chunk with room for these bytes and this many keys. */
  constructor(bytes: Uint8Array, keys: number) {
    this.#bytes = bytes;
    this.#ends = endsFor(bytes.length, keys);
  }

  static of(run: KeyRun): Chunk {
    const chunk = new Chunk(new Uint8Array(run.size), run.count);
    run.pack(chunk.#bytes, chunk.#ends);
    chunk.#count = run.count;
    return chunk;
  }

  get count(): number {
    return this.#count;
  }

  /** Bytes of its keys. */
  get size(): number {
    return this.end(this.#count - 1);
  }

  /** Bytes held in memory, without its objects. */
  get footprint(): number {
    return this.#bytes.byteLength + this.#ends.byteLength;
  }

  /** The bytes of all its keys, end to end; valid until the next change. */
  get bytes(): Uint8Array {
    return this.#bytes;
  }

  /** Marks a change: a single edit, or any other. */
  restamp(stamp: number, edit?: ChunkEdit): void {
    this.stamp = stamp;
    if (!edit) this.#edits = null;
    else if (!this.#edits) this.#edits = [edit];
    else if (this.#edits.push(edit) > KEPT_EDITS) this.#edits.shift();
  }

  /** All that changed since it had an earlier stamp; null when that is not known. */
  editsSince(stamp: number): readonly ChunkEdit[] | null {
    const edits = this.#edits?.filter(({ since }) => since >= stamp);
    return edits?.[0]?.since === stamp ? edits : null;
  }

  /** Where the key at `at` begins in `bytes`. */
  start(at: number): number {
    return this.end(at - 1);
  }

  /** Where the key at `at` ends in `bytes`; 0 for -1. */
  end(at: number): number {
    return at < 0 ? 0 : (this.#ends[at] ?? 0);
  }

  /** The key at `at`, copied. */
  key(at: number): Uint8Array {
    return this.#bytes.slice(this.start(at), this.end(at));
  }

  /** The key at `at` without a copy; valid until the next change. */
  view(at: number): Uint8Array {
    return this.#bytes.subarray(this.start(at), this.end(at));
  }

  /** Whether a key of `length` bytes should go to another chunk. */
  isFullFor(length: number): boolean {
    return this.#count >= CHUNK_KEYS || (this.#count > 0 && this.size + length > CHUNK_BYTES);
  }

  /** Compares the key at `at` with `key`: negative when it comes before, 0 when it is the same. */
  compare(at: number, key: Uint8Array): number {
    if (key.length > LONG) return Buffer.compare(this.view(at), key);
    return this.#order(at, key, this.#sharedWith(at, key, 0));
  }

  /** Whether it has `key` at `at`, which may be beyond its keys. */
  isAt(at: number, key: Uint8Array): boolean {
    return at < this.#count && this.compare(at, key) === 0;
  }

  /** How many of its keys come before `key`. Skips the bytes that the keys at both bounds share with it, which all between them do too. */
  lowerBound(key: Uint8Array): number {
    let low = 0;
    let high = this.#count;
    for (let sharedLow = 0, sharedHigh = 0; low < high;) {
      const middle = (low + high) >>> 1;
      const isLong = key.length > LONG;
      const shared = isLong ? 0 : this.#sharedWith(middle, key, Math.min(sharedLow, sharedHigh));
      if ((isLong ? this.compare(middle, key) : this.#order(middle, key, shared)) < 0) {
        low = middle + 1;
        sharedLow = shared;
      } else {
        high = middle;
        sharedHigh = shared;
      }
    }
    return low;
  }

  /** How many bytes the key at `at` shares with `key` at their beginning, given that they share `known`. */
  #sharedWith(at: number, key: Uint8Array, known: number): number {
    const bytes = this.#bytes;
    const start = this.start(at);
    const max = Math.min(this.end(at) - start, key.length);
    let shared = known;
    while (shared < max && bytes[start + shared] === key[shared]) shared++;
    return shared;
  }

  /** As `compare`, for keys that share exactly so many bytes. */
  #order(at: number, key: Uint8Array, shared: number): number {
    const start = this.start(at);
    const length = this.end(at) - start;
    if (shared === length || shared === key.length) return length - key.length;
    return (this.#bytes[start + shared] ?? 0) - (key[shared] ?? 0);
  }

  /** The position of the key that the byte at `offset` belongs to. */
  keyAtOffset(offset: number): number {
    let low = 0;
    let high = this.#count - 1;
    while (low < high) {
      const middle = (low + high) >>> 1;
      if (this.end(middle) <= offset) low = middle + 1;
      else high = middle;
    }
    return low;
  }

  insert(at: number, key: Uint8Array): void {
    const { size } = this;
    const start = this.start(at);
    this.#reserve(size + key.length, this.#count + 1);
    if (start < size) this.#bytes.copyWithin(start + key.length, start, size);
    this.#bytes.set(key, start);
    const ends = this.#ends;
    for (let i = this.#count; i > at; i--) ends[i] = (ends[i - 1] ?? 0) + key.length;
    ends[at] = start + key.length;
    this.#count++;
  }

  delete(at: number): void {
    const [size, start, end] = [this.size, this.start(at), this.end(at)];
    this.#bytes.copyWithin(start, end, size);
    const ends = this.#ends;
    for (let i = at; i < this.#count - 1; i++) ends[i] = (ends[i + 1] ?? 0) - (end - start);
    this.#count--;
    if (this.#bytes.length > Math.max(2 * SMALL, this.size * (1 + 2 * SPARE))) this.trim();
  }

  /** Keeps `[0, at)` and returns the rest as a chunk of its own. */
  split(at: number): Chunk {
    const [cut, size] = [this.start(at), this.size];
    const right = new Chunk(this.#bytes.slice(cut, size), this.#count - at);
    for (let i = at; i < this.#count; i++) right.#ends[i - at] = this.end(i) - cut;
    right.#count = this.#count - at;
    this.#count = at;
    this.trim();
    return right;
  }

  /** Takes over the keys of the next chunk. */
  append(next: Chunk): void {
    const size = this.size;
    this.#reserve(size + next.size, this.#count + next.#count);
    this.#bytes.set(next.#bytes.subarray(0, next.size), size);
    for (let i = 0; i < next.#count; i++) this.#ends[this.#count + i] = size + next.end(i);
    this.#count += next.#count;
    this.trim();
  }

  /** Frees the memory reserved for further keys. */
  trim(): void {
    if (this.size < this.#bytes.length) this.#bytes = this.#bytes.slice(0, this.size);
    if (this.#count + SPARE_KEYS < this.#ends.length) this.#fitEnds(this.#count);
  }

  /** Doubles while it is small. Later it adds little, because after scattered changes every chunk holds that much. */
  #reserve(size: number, keys: number): void {
    if (keys > this.#ends.length) this.#fitEnds(keys);
    if (size <= this.#bytes.length) return;
    const grown = new Uint8Array(Math.ceil(size * (size < SMALL ? 2 : 1 + SPARE)));
    grown.set(this.#bytes.subarray(0, this.size));
    this.#bytes = grown;
    if (grown.length > MAX_IN_16_BITS) this.#fitEnds(keys);
  }

  #fitEnds(keys: number): void {
    const ends = endsFor(this.#bytes.length, keys);
    ends.set(this.#ends.subarray(0, this.#count));
    this.#ends = ends;
  }
}

const MAX_IN_16_BITS = 0xffff;

/** Two bytes tell where a key ends, except among very long keys. */
function endsFor(bytes: number, keys: number): Uint16Array | Uint32Array {
  return new (bytes > MAX_IN_16_BITS ? Uint32Array : Uint16Array)(keys + SPARE_KEYS);
}
