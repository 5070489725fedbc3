import { isUtf8 } from 'node:buffer';
import { WireType } from '@bufbuild/protobuf/wire';
import { checkSize, type Format } from '../format/format';
import { recordsOf, split, varintOf, type WireRecord } from './wire';

/** What lies deeper is shown as bytes. Each level reads its bytes once more. */
const SHOWN_DEPTH = 16;
/** Random bytes have this much evidence about once in 2^32 values. */
const LIKELY_BITS = 32;

/** Whether the bytes are UTF-8 without control characters, other than tabs and line breaks. */
function isText(bytes: Buffer): boolean {
  return isUtf8(bytes) && !/[^\t\n\r -~\x80-\xff]/.test(bytes.toString('latin1'));
}

function nested({ wire, body }: WireRecord, depth: number): WireRecord[] | null {
  if (depth >= SHOWN_DEPTH) return null;
  // Many short words are messages by chance. But a leading line feed is more often the tag of field 1.
  const mayNest = wire === WireType.LengthDelimited && (body[0] === 0x0a || !isText(body));
  return mayNest || wire === WireType.StartGroup ? recordsOf(body) : null;
}

/** How unlikely the records are by chance, in bits: a tag shortly after the last gives 3, a byte of text 1. */
function evidence(records: readonly WireRecord[], depth: number): number {
  let bits = 0;
  let last = 0;
  for (const record of records) {
    if (record.number > last && record.number <= last + 4) bits += 3;
    else if (record.number !== last) bits -= 3;
    last = record.number;
    const inner = nested(record, depth);
    if (inner) bits += Math.max(0, evidence(inner, depth + 1));
    else if (record.wire === WireType.LengthDelimited && isText(record.body)) bits += record.body.length;
  }
  return bits;
}

const ESCAPES = Array.from({ length: 256 }, (_, byte) => `\\x${byte.toString(16).padStart(2, '0')}`);

function scalarText({ wire, body }: WireRecord): string {
  if (wire === WireType.Varint) return String(varintOf(body));
  if (wire === WireType.Bit32 || wire === WireType.Bit64)
    return `0x${Buffer.from(body).reverse().toString('hex')}`;
  if (isText(body)) return JSON.stringify(body.toString());
  checkSize(body.length * 4);
  return `"${body.toString('latin1').replace(/[^ -~]|["\\]/g, (char) => ESCAPES[char.charCodeAt(0)] ?? '')}"`;
}

/** A message by the numbers of its fields, laid out as `protoc --decode_raw` does. */
export function rawText(message: readonly WireRecord[]): string {
  let text = '';
  function write(records: readonly WireRecord[], depth: number): void {
    const indent = '  '.repeat(depth);
    for (const record of records) {
      const inner = nested(record, depth);
      text += `${indent}${record.number}${inner ? ' {' : `: ${scalarText(record)}`}\n`;
      checkSize(text.length);
      if (!inner) continue;
      write(inner, depth + 1);
      text += `${indent}}\n`;
    }
  }
  write(message, 0);
  return text;
}

/** A longer text is not offered as a message. One that repeats a few letters can parse as one, at a second for each MB. Bytes. */
const MAX_TEXT_LENGTH = 16 * 1024;

/** Protobuf without a schema. It is only read, because the bytes do not tell a string from a message. */
export const protobuf = {
  language: 'text',
  detect(value) {
    if (value.length > MAX_TEXT_LENGTH && isText(value)) return null;
    const records = recordsOf(value);
    if (!records?.length) return null;
    return !isText(value) && evidence(records, 0) >= LIKELY_BITS ? 'likely' : 'possible';
  },
  decode: (value) => Buffer.from(rawText(split(value))),
} satisfies Format;
