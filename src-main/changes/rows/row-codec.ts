import type { KeyWrite, Row } from './row';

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

/** A buffer that rows are written to. Its own methods for 64-bit numbers are several times slower than a DataView's. */
export class RowBuffer {
  readonly bytes: Buffer;
  readonly #view: DataView;
  used = 0;

  /** Begins with the rows of `earlier`. */
  constructor(size: number, earlier?: RowBuffer) {
    this.bytes = Buffer.allocUnsafeSlow(size);
    this.#view = new DataView(this.bytes.buffer);
    if (earlier) this.used = earlier.bytes.copy(this.bytes, 0, 0, earlier.used);
  }

  /** There must be room for `encodedSize(row)`. */
  append(row: Row): void {
    this.#length(encodedSize(row));
    this.#write(row);
    if (row.from) this.#write(row.from);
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

/** The bytes of the result are views on `record`. */
export function decodeRow(record: Buffer): Row {
  let at = 4;
  const length = () => record.readUInt32LE((at += 4) - 4);
  const number = () => record.readBigInt64LE((at += 8) - 8);
  const bytes = (size: number) => record.subarray(at, (at += size));
  const previous = (isKept: boolean) => {
    const [lease, modRevision, size] = [number(), number(), length()];
    return { value: isKept ? bytes(size) : null, size, lease, modRevision };
  };
  const write = (): KeyWrite => {
    const flags = record.readUInt8(at++);
    return {
      key: bytes(length()),
      before: flags & BEFORE ? previous((flags & KEPT) !== 0) : null,
      after: flags & AFTER ? { lease: number(), value: bytes(length()) } : null,
    };
  };
  const { key, before, after } = write();
  return { key, before, after, from: at < record.length ? write() : null };
}
