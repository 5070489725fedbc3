import { BinaryWriter, WireType } from '@bufbuild/protobuf/wire';
import { TooLarge } from '../format/format';

/** How deep messages may nest; protoc has the same limit. */
export const MAX_DEPTH = 100;
/** A record of two bytes takes a hundred times that in memory. */
const MAX_RECORDS = 500_000;
const MAX_NUMBER = 2 ** 29 - 1;
/** The key under which a text shows the fields that its schema lacks, as base64. So they move with their message. */
export const UNKNOWN = '$unknown';
export const NOTHING: Buffer = Buffer.alloc(0);

/** One occurrence of a field in an encoded message. */
export interface WireRecord {
  readonly number: number;
  readonly wire: WireType;
  /** Without tag and length. */
  readonly body: Buffer;
  readonly whole: Buffer;
}

const WIRE_TYPES = [
  WireType.Varint,
  WireType.Bit64,
  WireType.LengthDelimited,
  WireType.StartGroup,
  WireType.EndGroup,
  WireType.Bit32,
];

/** Splits a message without copying it. null when the bytes are no message; a throw would make guessing slow. */
export function recordsOf(message: Buffer): WireRecord[] | null {
  let at = 0;
  function varint(): number {
    for (let value = 0, scale = 1; scale <= 2 ** 63 && at < message.length; scale *= 128) {
      const byte = message[at++] ?? 0;
      value += (byte & 127) * scale;
      if (byte < 128) return value;
    }
    return (at = Infinity);
  }
  function next(depth: number): WireRecord | null {
    const start = at;
    const tag = varint();
    const number = Math.floor(tag / 8);
    const wire = WIRE_TYPES[tag % 8];
    if (wire === undefined || number < 1 || number > MAX_NUMBER || depth > MAX_DEPTH) return null;
    const length = wire === WireType.LengthDelimited ? varint() : 0;
    const from = at;
    if (wire === WireType.Varint) varint();
    else at += wire === WireType.Bit64 ? 8 : wire === WireType.Bit32 ? 4 : length;
    let to = at;
    if (wire === WireType.StartGroup) {
      let inner = next(depth + 1);
      for (; inner && inner.wire !== WireType.EndGroup; inner = next(depth + 1)) to = at;
      if (inner?.number !== number) return null;
    }
    if (at > message.length) return null;
    return { number, wire, body: message.subarray(from, to), whole: message.subarray(start, at) };
  }

  const records: WireRecord[] = [];
  while (at < message.length) {
    const record = next(0);
    if (!record || record.wire === WireType.EndGroup || records.push(record) > MAX_RECORDS) return null;
  }
  return records;
}

/** As `recordsOf`, for bytes that must be a message. */
export function split(message: Buffer): WireRecord[] {
  const records = recordsOf(message);
  if (!records) throw new SyntaxError();
  return records;
}

/** Throws `TooLarge` beyond `MAX_DEPTH`. */
export function checkDepth(depth: number): void {
  if (depth > MAX_DEPTH) throw new TooLarge();
}

/** The records of each field. */
export function byNumber(records: readonly WireRecord[]): Map<number, WireRecord[]> {
  const fields = new Map<number, WireRecord[]>();
  for (const record of records) {
    const known = fields.get(record.number);
    if (known) known.push(record);
    else fields.set(record.number, [record]);
  }
  return fields;
}

/** The body of a field; empty when it is absent. */
export function bodyAt(records: readonly WireRecord[], number: number): Buffer {
  return records.findLast((record) => record.number === number)?.body ?? NOTHING;
}

/** The bytes of the records, as they were. */
export function joined(records: readonly WireRecord[] = []): Buffer {
  return Buffer.concat(records.map(({ whole }) => whole));
}

/** The unsigned number in the body of a varint. */
export function varintOf(body: Buffer): bigint {
  return body.reduceRight((value, byte) => (value << 7n) | BigInt(byte & 127), 0n);
}

/** Encodes one record. */
export function recordOf(number: number, body: Uint8Array, wire = WireType.LengthDelimited): Buffer {
  const head = new BinaryWriter().tag(number, wire);
  if (wire === WireType.LengthDelimited) head.uint32(body.length);
  return Buffer.concat([head.finish(), body]);
}

/** A message in which some fields have new records. All others keep their bytes and their order. */
export function spliced(before: readonly WireRecord[], changed: ReadonlyMap<number, Buffer>): Buffer {
  const had = new Set(before.map(({ number }) => number));
  const added = [...changed.keys()].filter((number) => !had.has(number)).sort((a, b) => a - b);
  const parts: Buffer[] = [];
  const addBelow = (number: number) => {
    while ((added[0] ?? Infinity) < number) parts.push(changed.get(added.shift() ?? 0) ?? NOTHING);
  };
  for (const { number, whole } of before) {
    addBelow(number);
    const now = changed.get(number);
    if (!now) parts.push(whole);
    else if (had.delete(number)) parts.push(now);
  }
  addBelow(Infinity);
  return Buffer.concat(parts);
}
