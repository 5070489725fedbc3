import { isUtf8 } from 'node:buffer';
import { jsonOf } from '@shared/values/json';
import type { Entry } from '../../base/bytes/entry';
import { Failure } from '../../base/failure';
import { hexId } from '../../etcd/ids';
import { toBase64 } from './base64';
import { bytesOfBase64, bytesOfText } from './fields';
import type { ExportInput, FileEntry, FileInput } from './format';

/* Our own JSON Lines; docs/reference/key-files.md describes them. */

const FORMAT = 'quorate-keys';
const VERSION = 1;

/** For each byte: the letter after its backslash in JSON, `CONTROL` if it makes a field base64, or 0. */
const CONTROL = 1;
const ESCAPES = new Uint8Array(256).fill(CONTROL, 0, 0x20).fill(CONTROL, 0x7f, 0x80);
for (const char of '\t\n\r"\\') ESCAPES[char.charCodeAt(0)] = JSON.stringify(char).charCodeAt(2);
const BACKSLASH = 0x5c;
/** A line takes at most this much, and twice its key and value. Bytes. */
const FRAME = 80;

type Fields = Readonly<Record<string, unknown>>;

/** Writes bytes and makes no strings, which takes about half the time. */
export async function* writeQuorate(input: ExportInput): AsyncGenerator<string | Uint8Array> {
  const about = JSON.stringify({
    revision: String(input.revision),
    cluster: input.clusterId,
    ...(input.isPartial && { partial: true }),
  }).slice(1);
  const prefix = Buffer.allocUnsafe(FRAME + 2 * input.prefix.length);
  const field = prefix.toString('utf8', 0, putField(prefix, 0, 'prefix', input.prefix));
  yield `{"format":"${FORMAT}","version":${VERSION},${field},${about}\n`;
  for await (const page of input.pages()) yield linesOf(page);
  yield '{"end":true}\n';
}

function linesOf(page: readonly Entry[]): Uint8Array {
  const lines = Buffer.allocUnsafe(
    page.reduce((sum, { key, value }) => sum + FRAME + 2 * (key.length + value.length), 0),
  );
  let at = 0;
  for (const { key, value, lease } of page) {
    at = putField(lines, putAscii(lines, at, '{'), 'key', key);
    at = putField(lines, putAscii(lines, at, ','), 'value', value);
    at = putAscii(lines, at, lease === 0n ? '}\n' : `,"lease":"${hexId(lease)}"}\n`);
  }
  return lines.subarray(0, at);
}

/** Returns where it ends, as `putAscii` does. */
function putField(into: Buffer, start: number, name: string, bytes: Uint8Array): number {
  const afterName = putAscii(into, putAscii(into, start, '"'), name);
  let at = putAscii(into, afterName, '":"');
  let bits = 0;
  let from = 0;
  for (const { length } = bytes; from < length; from++) {
    const byte = bytes[from] ?? 0;
    const escape = ESCAPES[byte] ?? 0;
    bits |= byte;
    if (escape === 0) into[at++] = byte;
    else if (escape === CONTROL) break;
    else {
      into[at++] = BACKSLASH;
      into[at++] = escape;
    }
  }
  if (from === bytes.length && (bits < 0x80 || isUtf8(bytes))) return putAscii(into, at, '"');
  return afterName + into.write(`Base64":"${toBase64(bytes)}"`, afterName, 'latin1');
}

function putAscii(into: Buffer, at: number, text: string): number {
  for (let from = 0; from < text.length; from++) into[at + from] = text.charCodeAt(from);
  return at + text.length;
}

export async function* readQuorate(input: FileInput): AsyncGenerator<FileEntry[]> {
  let line = 0;
  let part: 'header' | 'keys' | 'end' = 'header';
  for await (const lines of input.lines()) {
    const entries: FileEntry[] = [];
    for (const text of lines) {
      line++;
      if (text.trim() === '') continue;
      const fields = fieldsOf(text, input, line);
      if (part === 'end') throw input.damaged(line, 'shape');
      if (part === 'header') {
        readHeader(fields, input, line);
        part = 'keys';
      } else if (fields['end'] === true) part = 'end';
      else {
        const key = bytesOf(fields['key'], fields['keyBase64'], input, line);
        entries.push({ key, value: bytesOf(fields['value'], fields['valueBase64'], input, line), line });
      }
    }
    yield entries;
  }
  if (part !== 'end') throw input.damaged(Math.max(line, 1), 'cut');
}

function fieldsOf(text: string, input: FileInput, line: number): Fields {
  const fields = jsonOf(text);
  if (isObject(fields)) return fields;
  throw input.damaged(line, fields === undefined ? 'syntax' : 'shape');
}

function isObject(value: unknown): value is Fields {
  return typeof value === 'object' && value !== null;
}

function readHeader(
  { format, version, prefix, prefixBase64, partial }: Fields,
  input: FileInput,
  line: number,
): void {
  if (format !== FORMAT || typeof version !== 'number') throw input.damaged(line, 'shape');
  if (version > VERSION) throw new Failure('KEY_FILE_NEWER', { name: input.name });
  if (partial === true) input.notePartial();
  if (prefix !== undefined || prefixBase64 !== undefined)
    input.notePrefix(bytesOf(prefix, prefixBase64, input, line));
}

/** The bytes of a field, which must be given either as text or as base64. */
function bytesOf(text: unknown, base64: unknown, input: FileInput, line: number): Uint8Array {
  const given = text ?? base64;
  if (typeof given !== 'string' || (text !== undefined && base64 !== undefined))
    throw input.damaged(line, 'shape');
  return (base64 === undefined ? bytesOfText : bytesOfBase64)(input, given, line);
}
