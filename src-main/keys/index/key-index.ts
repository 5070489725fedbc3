import { asBuffer } from '../../base/bytes/buffer';
import { type KeyRun, RUN_KEYS } from '../../base/bytes/key-run';
import { Chunk, CHUNK_BYTES, type ChunkEdit } from './chunk';

const HEAD_BYTES = 64;

/** The start of a key as a string that sorts like it. Strings compare faster than bytes scattered across chunks. */
function headOf(key: Uint8Array): string {
  return asBuffer(key).toString('latin1', 0, HEAD_BYTES);
}

/**
 * A sorted set for millions of keys, packed in chunks of a few hundred, with about 4 bytes a key of overhead. Keys are
 * addressed by their ordinal in etcd's byte order. A search, insert or delete costs a binary search and a move
 * within one chunk. Ordinals after a change are summed up again when next needed (one addition a chunk).
 */
export class KeyIndex {
  readonly #chunks: Chunk[] = [];
  /** One entry for each chunk. Scanning these is many times faster than visiting the chunks. */
  readonly #stamps: number[] = [];
  readonly #counts: number[] = [];
  /** The head of each chunk's first key, filled on demand. */
  readonly #heads: (string | undefined)[] = [];
  #size = 0;
  #version = 0;
  /** The ordinal of each chunk's first key; valid up to and including chunk `#summed`. */
  #starts = new Uint32Array(16);
  #summed = 0;
  /** Where `has` expects the next key. It is only a guess, so changes need not keep it right. */
  readonly #expected = { place: 0, at: 0 };

  get size(): number {
    return this.#size;
  }

  /** Grows with each change. */
  get version(): number {
    return this.#version;
  }

  /**
   * The chunks, read-only. A chunk's `stamp` tells whether its keys, or the key before its first, changed. A
   * result computed from neighbours within a chunk stays valid as long as the stamp does.
   */
  get chunks(): readonly Chunk[] {
    return this.#chunks;
  }

  /** The stamp of each chunk. */
  get stamps(): readonly number[] {
    return this.#stamps;
  }

  /** Bytes held in memory, without the chunk objects. */
  get footprint(): number {
    return this.#chunks.reduce((sum, chunk) => sum + chunk.footprint, this.#starts.byteLength);
  }

  /** The key of that ordinal, copied; empty when there is none. */
  at(ordinal: number): Uint8Array {
    return this.view(ordinal).slice();
  }

  /** The key itself, valid until the next change. A key can have a megabyte, which is slow to copy. */
  view(ordinal: number): Uint8Array {
    if (ordinal < 0 || ordinal >= this.#size) return new Uint8Array();
    const place = this.chunkOf(ordinal);
    return this.#chunks[place]?.view(ordinal - this.startOf(place)) ?? new Uint8Array();
  }

  /** Needs no search when it is asked for one key after the other. */
  has(key: Uint8Array): boolean {
    const expected = this.#expected;
    if (!this.#chunks[expected.place]?.isAt(expected.at, key)) {
      expected.place = this.#placeOf(key);
      const chunk = this.#chunks[expected.place];
      expected.at = chunk?.lowerBound(key) ?? 0;
      if (!chunk?.isAt(expected.at, key)) return false;
    }
    expected.at++;
    return true;
  }

  /** How many keys come before `key`, which is also its ordinal if it is in the index. */
  rank(key: Uint8Array): number {
    const place = this.#placeOf(key);
    return this.startOf(place) + (this.#chunks[place]?.lowerBound(key) ?? 0);
  }

  /** Ordinal of the first key of a chunk. */
  startOf(place: number): number {
    for (let at = this.#summed; at < place; at++)
      this.#starts[at + 1] = (this.#starts[at] ?? 0) + (this.#counts[at] ?? 0);
    this.#summed = Math.max(this.#summed, place);
    return this.#starts[place] ?? 0;
  }

  /** The chunk that contains the key with that ordinal. */
  chunkOf(ordinal: number): number {
    let low = 0;
    let high = this.#chunks.length - 1;
    this.startOf(Math.max(high, 0));
    while (low < high) {
      const middle = (low + high + 1) >>> 1;
      if ((this.#starts[middle] ?? 0) <= ordinal) low = middle;
      else high = middle - 1;
    }
    return low;
  }

  /** Adds a copy of a key. False when it is already there. */
  insert(key: Uint8Array): boolean {
    const last = this.#chunks[this.#chunks.length - 1];
    if (!last || (last.count > 0 && last.compare(last.count - 1, key) < 0)) {
      this.#insertLast(key);
      return true;
    }
    let place = this.#placeOf(key);
    let chunk = this.#chunks[place] ?? last;
    let at = chunk.lowerBound(key);
    if (chunk.isAt(at, key)) return false;
    if (chunk.isFullFor(key.length)) {
      const cut = chunk.count < 2 ? at : chunk.count >>> 1;
      const right = chunk.split(cut);
      this.#add(place + 1, right);
      this.#changed(place, chunk);
      if (at > cut || (at === cut && cut > 0)) [place, chunk, at] = [place + 1, right, at - cut];
    }
    chunk.insert(at, key);
    this.#size++;
    this.#changed(place, chunk, { at, isInsert: true, since: chunk.stamp });
    return true;
  }

  /** Adds a copy of a run that comes after all keys, as a chunk of its own. */
  append(run: KeyRun): void {
    this.#chunks.at(-1)?.trim();
    this.#add(this.#chunks.length, Chunk.of(run));
    this.#size += run.count;
  }

  /** Removes a key. False when it is not there. */
  delete(key: Uint8Array): boolean {
    const place = this.#placeOf(key);
    const chunk = this.#chunks[place];
    const at = chunk?.lowerBound(key) ?? 0;
    if (!chunk?.isAt(at, key)) return false;
    chunk.delete(at);
    this.#size--;
    this.#changed(place, chunk, { at, isInsert: false, since: chunk.stamp });
    if (chunk.count === 0) this.#remove(place);
    else if (!this.#join(place)) this.#join(place - 1);
    return true;
  }

  /** Joins a chunk with the next one when that leaves room for new keys. */
  #join(place: number): boolean {
    if ((this.#counts[place] ?? 0) + (this.#counts[place + 1] ?? 0) > RUN_KEYS) return false;
    const [chunk, next] = [this.#chunks[place], this.#chunks[place + 1]];
    if (!chunk || !next || chunk.isFullFor(next.size)) return false;
    chunk.append(next);
    this.#remove(place + 1);
    this.#changed(place, chunk);
    return true;
  }

  #insertLast(key: Uint8Array): void {
    let last = this.#chunks[this.#chunks.length - 1];
    if (!last || last.count >= RUN_KEYS || last.isFullFor(key.length)) {
      last?.trim();
      // Neighbours are of similar size.
      last = new Chunk(new Uint8Array(Math.min(last?.size ?? 0, CHUNK_BYTES)), last?.count ?? 0);
      this.#add(this.#chunks.length, last);
    }
    last.insert(last.count, key);
    this.#changed(this.#chunks.length - 1, last);
    this.#size++;
  }

  /** The chunk that contains `key` or would contain it: the last one whose first key is `key` or comes before it. */
  #placeOf(key: Uint8Array): number {
    const head = headOf(key);
    let low = 0;
    let high = this.#chunks.length - 1;
    while (low < high) {
      const middle = (low + high + 1) >>> 1;
      const chunk = this.#chunks[middle];
      if (!chunk) break;
      const first = (this.#heads[middle] ??= headOf(chunk.view(0)));
      if (first === head ? chunk.compare(0, key) <= 0 : first < head) low = middle;
      else high = middle - 1;
    }
    return low;
  }

  #add(place: number, chunk: Chunk): void {
    this.#chunks.splice(place, 0, chunk);
    this.#heads.splice(place, 0, undefined);
    for (const list of [this.#stamps, this.#counts]) list.splice(place, 0, 0);
    if (this.#chunks.length + 1 >= this.#starts.length) {
      const grown = new Uint32Array(this.#starts.length * 2);
      grown.set(this.#starts);
      this.#starts = grown;
    }
    this.#changed(place, chunk);
  }

  #remove(place: number): void {
    for (const list of [this.#chunks, this.#heads, this.#stamps, this.#counts]) list.splice(place, 1);
    this.#summed = Math.min(this.#summed, place);
  }

  /** The keys of the chunk at `place` changed. If its last one did, the next chunk has another key before its first. */
  #changed(place: number, chunk: Chunk, edit?: ChunkEdit): void {
    this.#counts[place] = chunk.count;
    if (!edit || edit.at === 0) this.#heads[place] = undefined;
    chunk.restamp((this.#stamps[place] = ++this.#version), edit);
    const next = this.#chunks[place + 1];
    if (next && (!edit || edit.at >= chunk.count - 1))
      next.restamp((this.#stamps[place + 1] = ++this.#version));
    this.#summed = Math.min(this.#summed, place);
  }
}
