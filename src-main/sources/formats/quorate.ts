import { jsonOf } from '@shared/values/json';
import { asBuffer } from '../../base/bytes/buffer';
import type { Entry } from '../../base/bytes/entry';
import { Failure } from '../../base/failure';
import { hexId } from '../../etcd/ids';
import { toBase64 } from './base64';
import { bytesOfBase64, bytesOfText } from './fields';
import type { ExportInput, FileEntry, FileInput } from './format';
import { piecesOf } from './write-text';

/* Our own JSON Lines; docs/reference/key-files.md describes them. */

const FORMAT = 'quorate-keys';
const VERSION = 1;

/** Control characters other than tabs and line breaks, and what Node puts in place of bytes that are not UTF-8. */
const NOT_TEXT = /[^\t\n\r\x20-\x7e\xa0-\ufffc]/;

type Fields = Readonly<Record<string, unknown>>;

export async function* writeQuorate(input: ExportInput): AsyncGenerator<string> {
  const about = JSON.stringify({ revision: String(input.revision), cluster: input.clusterId }).slice(1);
  yield `{"format":"${FORMAT}","version":${VERSION},${field('prefix', input.prefix)},${about}\n`;
  yield* piecesOf(input.pages(), lineOf);
  yield '{"end":true}\n';
}

function lineOf({ key, value, lease }: Entry): string {
  return `{${field('key', key)},${field('value', value)}${lease === 0n ? '' : `,"lease":"${hexId(lease)}"`}}\n`;
}

function field(name: string, bytes: Uint8Array): string {
  const text = asBuffer(bytes).toString();
  return NOT_TEXT.test(text) ? `"${name}Base64":"${toBase64(bytes)}"` : `"${name}":${JSON.stringify(text)}`;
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

function readHeader({ format, version, prefix, prefixBase64 }: Fields, input: FileInput, line: number): void {
  if (format !== FORMAT || typeof version !== 'number') throw input.damaged(line, 'shape');
  if (version > VERSION) throw new Failure('KEY_FILE_NEWER', { name: input.name });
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
