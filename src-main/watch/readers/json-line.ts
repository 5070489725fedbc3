import { isUtf8 } from 'node:buffer';
import { asBuffer } from '../../base/bytes/buffer';
import { hexId } from '../../etcd/ids';
import type { Entry } from '../log/event-log';
import { changeAt } from '../log/rows';

/** A multiple of three, so that pieces of base64 can be joined. Bytes. */
const PIECE = 3 * 2 ** 15;

/**
 * An entry as a line of JSON that loses nothing: 64-bit figures are strings, and bytes that are not UTF-8 are
 * `{ "base64": … }`. What an event does not have is left out. A long line comes in pieces, of which only the last ends with a
 * line break.
 */
export function* jsonLine({ chunk, index, marker }: Entry): Generator<string> {
  const at = new Date(chunk.at(index)).toISOString();
  if (marker) {
    yield `${inert(JSON.stringify({ at, marker }, withBytes))}\n`;
    return;
  }
  const change = changeAt(chunk.what(index));
  const [lease, previousRevision] = [chunk.lease(index), chunk.previousRevision(index)];
  const fields = {
    revision: figure(chunk.revision(index)),
    change,
    key: chunk.key(index),
    value: change === 'deleted' ? undefined : chunk.value(index),
    version: figure(chunk.version(index)),
    createRevision: figure(chunk.createRevision(index)),
    lease: lease === 0n ? undefined : hexId(lease),
    previous: previousRevision === null ? undefined : chunk.previous(index),
    previousRevision: previousRevision?.toString(),
  };
  let text = `{"at":"${at}"`;
  for (const [name, field] of Object.entries(fields)) {
    if (typeof field === 'string') text += `,"${name}":"${field}"`;
    else if (field) {
      const isText = isUtf8(field);
      text += `,"${name}":${isText ? '"' : '{"base64":"'}`;
      let rest = field;
      while (rest.length > PIECE) {
        const end = isText ? startOfCharacter(rest, PIECE) : PIECE;
        yield text + escaped(rest.subarray(0, end), isText);
        [text, rest] = ['', rest.subarray(end)];
      }
      text += escaped(rest, isText) + (isText ? '"' : '"}');
    }
  }
  yield `${text}}\n`;
}

/** Writes the keys in a marker as those of events. It reads `this`, because a Buffer has turned itself into JSON by then. */
function withBytes(this: Readonly<Record<string, unknown>>, name: string, value: unknown): unknown {
  const part = this[name];
  if (!(part instanceof Uint8Array)) return value;
  return isUtf8(part) ? asBuffer(part).toString() : { base64: asBuffer(part).toString('base64') };
}

/** The bytes as the inside of a JSON string. */
function escaped(bytes: Buffer, isText: boolean): string {
  return isText ? inert(JSON.stringify(bytes.toString()).slice(1, -1)) : bytes.toString('base64');
}

/** Also escapes the characters that JSON allows but a terminal acts on: C1 controls, and those that reorder text. */
function inert(json: string): string {
  return json.replace(
    /[\p{Cc}\p{Bidi_Control}]/gu,
    (sign) => `\\u${sign.charCodeAt(0).toString(16).padStart(4, '0')}`,
  );
}

/** Where the character of UTF-8 begins that has its byte `at`. */
function startOfCharacter(bytes: Buffer, at: number): number {
  return (bytes.readUInt8(at) & 0xc0) === 0x80 ? startOfCharacter(bytes, at - 1) : at;
}

function figure(value: bigint): string | undefined {
  return value === 0n ? undefined : value.toString();
}
