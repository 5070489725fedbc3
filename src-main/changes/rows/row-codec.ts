import type { KeyWrite, Previous, Row } from './row';

/*
 * A row is its length in four bytes, and one or two writes. A write is a byte of flags, the key, and the parts that the flags
 * name. Bytes follow their length. Unfinished changes are saved in this form, so a change of it needs a new format there.
 */

const [BEFORE, KEPT, AFTER] = [1, 2, 4];

function sizeOf({ key, before, after }: KeyWrite): number {
  return (
    5 + key.length + (before ? 20 + (before.value?.length ?? 0) : 0) + (after ? 12 + after.value.length : 0)
  );
}

export function encodedSize(row: Row): number {
  return 4 + sizeOf(row) + (row.from ? sizeOf(row.from) : 0);
}

/** A buffer of rows. A Buffer's own views, and its methods for 64-bit numbers, are several times slower than what this uses. */
export class RowBuffer {
  readonly bytes: Buffer;
  readonly #memory: ArrayBufferLike;
  readonly #view: DataView;
  /** Where the next part is read. */
  #at = 0;
  used = 0;

  /** Begins with the rows of `earlier`. */
  constructor(size: number, earlier?: RowBuffer) {
    this.bytes = Buffer.allocUnsafeSlow(size);
    this.#memory = this.bytes.buffer;
    this.#view = new DataView(this.#memory);
    if (earlier) this.used = earlier.bytes.copy(this.bytes, 0, 0, earlier.used);
  }

  /** There must be room for `encodedSize(row)`. */
  append(row: Row): void {
    this.#length(encodedSize(row));
    this.#write(row);
    if (row.from) this.#write(row.from);
  }

  /** The length of the row at an offset. */
  lengthAt(offset: number): number {
    return this.#view.getUint32(offset, true);
  }

  /** The bytes of the result are views. null when the row is longer than it says. */
  rowAt(offset: number): Row | null {
    const end = offset + this.lengthAt(offset);
    this.#at = offset + 4;
    const { key, before, after } = this.#read();
    const from = this.#at < end ? this.#read() : null;
    return this.#at > end ? null : { key, before, after, from };
  }

  #read(): KeyWrite {
    const flags = this.#view.getUint8(this.#at++);
    return {
      key: this.#readBytes(this.#readLength()),
      before: flags & BEFORE ? this.#readPrevious((flags & KEPT) !== 0) : null,
      after: flags & AFTER ? { lease: this.#readNumber(), value: this.#readBytes(this.#readLength()) } : null,
    };
  }

  #readPrevious(isKept: boolean): Previous {
    const [lease, modRevision, size] = [this.#readNumber(), this.#readNumber(), this.#readLength()];
    return { value: isKept ? this.#readBytes(size) : null, size, lease, modRevision };
  }

  #readLength(): number {
    return this.#view.getUint32((this.#at += 4) - 4, true);
  }

  #readNumber(): bigint {
    return this.#view.getBigInt64((this.#at += 8) - 8, true);
  }

  #readBytes(size: number): Uint8Array {
    return new Uint8Array(this.#memory, (this.#at += size) - size, size);
  }

  #write({ key, before, after }: KeyWrite): void {
    this.bytes[this.used++] = (before ? BEFORE : 0) | (before?.value ? KEPT : 0) | (after ? AFTER : 0);
    this.#part(key);
    if (before) {
      this.#number(before.lease);
      this.#number(before.modRevision);
      if (before.value) this.#part(before.value);
      else this.#length(before.size);
    }
    if (after) {
      this.#number(after.lease);
      this.#part(after.value);
    }
  }

  #length(length: number): void {
    this.#view.setUint32(this.used, length, true);
    this.used += 4;
  }

  #number(number: bigint): void {
    this.#view.setBigInt64(this.used, number, true);
    this.used += 8;
  }

  #part(bytes: Uint8Array): void {
    this.#length(bytes.length);
    this.bytes.set(bytes, this.used);
    this.used += bytes.length;
  }
}
