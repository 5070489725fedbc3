/** Makes a list that is full this much longer. */
const GROWTH = 1.5;
const FIRST_LENGTH = 1024;

/** A growing list of numbers, without an object for each. */
export class Column {
  length = 0;
  readonly #kind: Uint32ArrayConstructor | Float64ArrayConstructor;
  #values: Uint32Array | Float64Array;

  constructor(kind: Uint32ArrayConstructor | Float64ArrayConstructor) {
    this.#kind = kind;
    this.#values = new kind(FIRST_LENGTH);
  }

  /** 0 outside the list. */
  at(index: number): number {
    return this.#values[index] ?? 0;
  }

  push(value: number): void {
    if (this.length === this.#values.length) {
      const longer = new this.#kind(Math.ceil(this.length * GROWTH));
      longer.set(this.#values);
      this.#values = longer;
    }
    this.#values[this.length++] = value;
  }
}

/** A growing list of short byte strings, one after the other in `bytes`. */
export class ByteStrings {
  bytes = Buffer.alloc(FIRST_LENGTH);
  readonly #starts = new Column(Uint32Array);
  #used = 0;

  constructor() {
    this.#starts.push(0);
  }

  get length(): number {
    return this.#starts.length - 1;
  }

  start(index: number): number {
    return this.#starts.at(index);
  }

  end(index: number): number {
    return this.#starts.at(index + 1);
  }

  size(index: number): number {
    return this.end(index) - this.start(index);
  }

  view(index: number): Buffer {
    return this.bytes.subarray(this.start(index), this.end(index));
  }

  /** Adds bytes to the string that the next `finish` ends. */
  append(source: Uint8Array, from: number, to: number): void {
    const needed = this.#used + to - from;
    if (needed > this.bytes.length) {
      const longer = Buffer.allocUnsafeSlow(Math.ceil(needed * GROWTH));
      this.bytes.copy(longer, 0, 0, this.#used);
      this.bytes = longer;
    }
    const { bytes } = this;
    for (let at = from; at < to; at++) bytes[this.#used++] = source[at] ?? 0;
  }

  finish(): void {
    this.#starts.push(this.#used);
  }
}

/** The first index from `from` on for which `isReached` holds, or `to`. It must hold for all later ones, too. */
export function firstWhere(from: number, to: number, isReached: (index: number) => boolean): number {
  let [low, high] = [from, to];
  while (low < high) {
    const middle = (low + high) >>> 1;
    if (isReached(middle)) high = middle;
    else low = middle + 1;
  }
  return low;
}
