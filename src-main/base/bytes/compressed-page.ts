import { constants, deflateRawSync, inflateRawSync } from 'node:zlib';

/** Small enough to compress or decompress without blocking the event loop. */
const PAGE_BYTES = 48 * 1024;

/** A part of a long list that is seldom read. It compresses its items once it is full, so they must be JSON data. */
export class CompressedPage<T> {
  #content: T[] | Uint8Array = [];
  #bytes = 0;
  /** Readers take one item after the other, so the items stay unpacked until the next collection. */
  #unpacked: WeakRef<readonly T[]> | null = null;

  get items(): readonly T[] {
    if (Array.isArray(this.#content)) return this.#content;
    const known = this.#unpacked?.deref();
    if (known) return known;
    const items = JSON.parse(inflateRawSync(this.#content).toString()) as readonly T[];
    this.#unpacked = new WeakRef(items);
    return items;
  }

  /** Adds an item of about `bytes` bytes, and returns its index. Throws when the page is already compressed. */
  add(item: T, bytes: number): number {
    const items = this.#content;
    if (!Array.isArray(items)) throw new RangeError('packed');
    this.#bytes += bytes;
    return items.push(item) - 1;
  }

  /** Returns this page while it has room. Otherwise compresses it and returns a new one. */
  turnIfFull(): CompressedPage<T> {
    if (this.#bytes < PAGE_BYTES) return this;
    const packed = deflateRawSync(JSON.stringify(this.items), { level: constants.Z_BEST_SPEED });
    // A copy, because zlib returns a part of a larger buffer.
    this.#content = new Uint8Array(packed);
    return new CompressedPage();
  }
}
