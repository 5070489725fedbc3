import { isDeepStrictEqual } from 'node:util';
import type { Checked, CheckedLanguage } from '@shared/contract/values';
import { parse as parseToml, TomlError } from 'smol-toml';
import { type Document, parseAllDocuments, visit } from 'yaml';
import { EncodeError, mistakeOf } from '../format/format';
import { checkUniqueKeys } from '../format/unique-keys';
import { checkYamlLevels } from '../format/yaml-levels';
import { formatXml } from './xml';

/** Each formats a text without changing what it means, keeps its comments, and throws when it is invalid. */
const languages: Record<CheckedLanguage, (text: string) => string> = {
  yaml: formatYaml,
  xml: formatXml,
  toml: formatToml,
  properties: formatProperties,
};

/** Validates a text, and formats it with the line ends that it has. YAML takes about two seconds for a megabyte. */
export function check({ language, text }: { language: CheckedLanguage; text: string }): Checked {
  if (text.trim() === '') return { mistake: null, formatted: null };
  try {
    const formatted = languages[language](text).replace(/\r?\n/g, text.includes('\r\n') ? '\r\n' : '\n');
    return { mistake: null, formatted: formatted.trimEnd() === text.trimEnd() ? null : formatted };
  } catch (error) {
    // A text that is too deep for the stack may be valid.
    return { mistake: error instanceof RangeError ? null : mistakeOf(error), formatted: null };
  }
}

/** In the failsafe schema every scalar is a string, so `010` and `1.0` are written as they were read. */
const yamlIn = (text: string) =>
  parseAllDocuments(text, { schema: 'failsafe', prettyErrors: false, uniqueKeys: false });

function formatYaml(text: string): string {
  checkYamlLevels(text);
  const documents = yamlIn(text);
  const [error] = documents.flatMap(({ errors }) => errors);
  if (error) throw new EncodeError(error.pos[0], error.message);
  documents.forEach(checkUniqueKeys);
  const options = { lineWidth: 0, flowCollectionPadding: false, doubleQuotedAsJSON: true };
  const written = documents.map((document) => document.toString(options)).join('');
  // For other parsers, a new line end after a block scalar becomes part of it.
  const formatted = text.slice(text.trimEnd().length).includes('\n') ? written : written.replace(/\n$/, '');
  // The library rewrites some things, such as a template's braces, and loses blanks in odd strings.
  if (formatted === text || formatted.replace(/\s/g, '') !== text.replace(/\s/g, '')) return text;
  return isDeepStrictEqual(yamlIn(formatted).map(scalarsOf), documents.map(scalarsOf)) ? formatted : text;
}

function scalarsOf(document: Document): unknown[] {
  const all: unknown[] = [];
  visit(document, { Scalar: (_, { value }) => void all.push(value) });
  return all;
}

function formatToml(text: string): string {
  const data = tomlData(text);
  const formatted = text.replace(/^[ \t]*([\w.-]+)[ \t]*=[ \t]*/gm, '$1 = ');
  // A line of a long string can look like an entry.
  return isDeepStrictEqual(tomlData(formatted), data) ? formatted : text;
}

function tomlData(text: string): unknown {
  try {
    return parseToml(text, { integersAsBigInt: true });
  } catch (error) {
    if (!(error instanceof TomlError)) throw error;
    const before = text.split('\n', error.line - 1).reduce((sum, line) => sum + line.length + 1, 0);
    throw new EncodeError(before + error.column - 1, /: (.*)/.exec(error.message)?.[1]);
  }
}

/** Java's properties. Only a broken `\u` makes them invalid. */
function formatProperties(text: string): string {
  for (const { 0: found, index } of text.matchAll(/^[ \t]*[#!].*|\\u[\da-fA-F]{4}|\\[^]/gm))
    if (found === '\\u') throw new EncodeError(index, text.slice(index, index + 6));
  return text.replace(/(?<!\\\r?\n)^[ \t]*([\w.-]+)[ \t]*=[ \t]*/gm, '$1=');
}
