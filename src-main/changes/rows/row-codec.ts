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

/** Fills `encodedSize(row)` bytes of `into`, from `start`. */
export function encodeRow(row: Row, into: Buffer, start: number): void {
  let at = start + 4;
  const bytes = (some: Uint8Array) => {
    into.set(some, into.writeUInt32LE(some.length, at));
    at += 4 + some.length;
  };
  const write = ({ key, before, after }: KeyWrite) => {
    into[at++] = (before ? BEFORE : 0) | (before?.value ? KEPT : 0) | (after ? AFTER : 0);
    bytes(key);
    if (before) {
      at = into.writeBigInt64LE(before.modRevision, into.writeBigInt64LE(before.lease, at));
      if (before.value) bytes(before.value);
      else at = into.writeUInt32LE(before.size, at);
    }
    if (after) {
      at = into.writeBigInt64LE(after.lease, at);
      bytes(after.value);
    }
  };
  write(row);
  if (row.from) write(row.from);
  into.writeUInt32LE(at - start, start);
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
