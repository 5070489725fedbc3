/** The keys of a full run. */
export const RUN_KEYS = 480;
/** A run is also full at this size, so that long keys do not block the event loop. */
const RUN_BYTES = 32 * 1024;

/**
 * Neighbouring keys of a listing, as offsets into etcd's answer. The index copies a whole run at once, without a view
 * for each key.
 */
export class KeyRun implements Iterable<Uint8Array> {
  /** Bytes of its keys. */
  size = 0;
  count = 0;
  readonly #source: DataView;
  readonly #starts = new Uint32Array(RUN_KEYS);
  readonly #ends = new Uint32Array(RUN_KEYS);

  constructor(source: DataView) {
    this.#source = source;
  }

  get isFull(): boolean {
    return this.count === RUN_KEYS || this.size >= RUN_BYTES;
  }

  /** Adds the key at `[start, end)` of the source. The run must not be full. */
  add(start: number, end: number): void {
    this.#starts[this.count] = start;
    this.#ends[this.count++] = end;
    this.size += end - start;
  }

  clear(): void {
    this.count = this.size = 0;
  }

  /** Copies its keys end to end, four bytes at a time, and writes where each ends. */
  pack({ buffer, byteOffset }: Uint8Array, ends: Uint16Array | Uint32Array): void {
    const source = this.#source;
    const target = new DataView(buffer, byteOffset, this.size);
    for (let key = 0, to = 0; key < this.count; key++) {
      const end = this.#ends[key] ?? 0;
      let at = this.#starts[key] ?? 0;
      for (; at + 4 <= end; at += 4, to += 4) target.setInt32(to, source.getInt32(at, true), true);
      while (at < end) target.setUint8(to++, source.getUint8(at++));
      ends[key] = to;
    }
  }

  /** Each key is a view on the source. */
  *[Symbol.iterator](): Iterator<Uint8Array> {
    const { buffer, byteOffset } = this.#source;
    for (let key = 0; key < this.count; key++) {
      const start = this.#starts[key] ?? 0;
      yield new Uint8Array(buffer, byteOffset + start, (this.#ends[key] ?? 0) - start);
    }
  }
}

/** The keys of some runs, one by one. */
export function* keysIn(runs: Iterable<KeyRun>): Generator<Uint8Array, void, void> {
  for (const run of runs) yield* run;
}
