import type { FormatOptions } from '@shared/contract/key-formats';
import type { ExportInput } from './format';
import { Nesting } from './nesting';
import { cannotHold, piecesOf } from './write-text';

/* The yaml package writes only whole documents, and loses blanks in some texts. So this writes the few forms that are safe. */

/** Text that every YAML parser reads back with the same spelling. */
const PLAIN = /^(?:[\p{L}/_](?:[\p{L}\p{N}/_.@=+-]|[ :](?=[\p{L}\p{N}/]))*|0|-?[1-9]\d{0,14})$/u;
/** Words that YAML 1.1 reads as null, or as a boolean with another spelling. */
const RESERVED = /^(?:null|y|n|yes|no|on|off|true|false)$/i;
/** Characters that YAML allows only as escapes, or that some parsers take for line breaks. */
const UNPRINTABLE = /[\u007f-\u009f\u2028\u2029\ufeff\ufffe\uffff]/g;
/** A literal block keeps lines that are printable and do not end with a blank. Its first line sets the indent. */
const NOT_FOR_BLOCK = /^\s|[ \t]\n|[ \t]$|\n\n$|[^\P{Cc}\t\n]|[\u2028\u2029\ufeff\ufffe\uffff]/u;
/** YAML's limit for a name and its colon. Characters. */
const MAX_NAME = 1000;

/** Nested YAML, in which folders are mappings. */
export async function* writeYaml(input: ExportInput, options: FormatOptions): AsyncIterable<string> {
  const nesting = new Nesting(input.prefix, options);
  let keys = 0;
  yield* piecesOf(input.pages(), (entry) => {
    keys++;
    const { level, opened, name, value } = nesting.place(entry);
    const names = [...opened, name].map(scalarOf);
    if (names.some(({ length }) => length > MAX_NAME)) throw cannotHold(entry.key, 'keyTooLong');
    const lines = names.map((each, at) => `${indent(level + at)}${each}:`);
    return `${lines.join('\n')} ${valueOf(value, nesting.level + 1)}\n`;
  });
  if (keys === 0) yield '{}\n';
}

function indent(level: number): string {
  return '  '.repeat(level);
}

function valueOf(text: string, level: number): string {
  if (text === 'true' || text === 'false') return text;
  if (!text.includes('\n') || NOT_FOR_BLOCK.test(text)) return scalarOf(text);
  const lines = text.replace(/\n$/, '').replace(/^(?=.)/gm, indent(level));
  return `${text.endsWith('\n') ? '|' : '|-'}\n${lines}`;
}

function scalarOf(text: string): string {
  if (text.length <= MAX_NAME && PLAIN.test(text) && !RESERVED.test(text)) return text;
  const escape = (char: string) => `\\u${char.charCodeAt(0).toString(16).padStart(4, '0')}`;
  return JSON.stringify(text).replace(UNPRINTABLE, escape);
}
