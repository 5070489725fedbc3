import { MASK } from '@shared/values/secrets';
import { isFlag, isHarmlessName } from './names';

/** A field or a variable in a text. Positions are UTF-16 units. */
export interface Field {
  readonly nameAt: number;
  /** What stands between the name and the value. */
  readonly separator: string;
  readonly valueAt: number;
  /** Whether its entries are secret whatever their names, as the data of a Kubernetes Secret is. */
  readonly hidesAll: boolean;
}

/** Where a value ends, and what is shown in its place. */
interface Replacement {
  readonly end: number;
  readonly shown: string;
}

/** What a sticky pattern matches at a position; empty when it does not. */
export function matchAt(pattern: RegExp, text: string, at: number): string {
  pattern.lastIndex = at;
  return pattern.exec(text)?.[0] ?? '';
}

const REST_OF_LINE = /[^\r\n]*/y;
/** In properties and shell scripts, a backslash continues a line. */
const CONTINUED_LINE = /(?:[^\r\n]*\\\r?\n)*[^\r\n]*/y;
/** The indentation of a name that begins its line. */
const LINE_START = /^\uFEFF?([ \t]*(?:- +)*)(?:export +)?["']?$/;
const MAX_INDENT = 120;

/** Masks the value of a field in JSON, YAML, TOML, XML, `.env` or a DSN. The text need not be valid, or complete. */
export function maskValue(text: string, field: Field): Replacement {
  const { nameAt, separator, valueAt } = field;
  const before = text.slice(Math.max(nameAt - MAX_INDENT, 0), nameAt);
  const indent = LINE_START.exec(before.slice(before.lastIndexOf('\n') + 1))?.[1]?.length;
  if (separator.endsWith('>') && !separator.includes('=')) return plain(text, valueAt, ELEMENT_TEXT);
  const quote = matchAt(OPENING_QUOTE, text, valueAt);
  if (quote) return quoted(text, valueAt, quote);
  if (/[[{]/.test(text.charAt(valueAt)) && !text.startsWith('{{', valueAt)) return bracketed(text, field);
  const isJson = /"\s*:\s*$/.test(separator) && matchAt(JSON_SCALAR, text, valueAt) !== '';
  if (isJson) return plain(text, valueAt, JSON_SCALAR, `"${MASK}"`);
  if (!separator.includes(':')) {
    if (indent !== undefined && separator.includes('=')) return plain(text, valueAt, CONTINUED_LINE);
    return plain(text, valueAt, /[?&]$/.test(before) ? IN_QUERY : /; ?$/.test(before) ? IN_ADO : WORD);
  }
  // Only a field that begins its line can have a block, but a string in YAML can begin in that line, too.
  const hasBlock = indent !== undefined || /^\s*$/.test(text.charAt(valueAt));
  return hasBlock ? block(text, field, indent ?? 0) : plain(text, valueAt, IN_BRACES);
}

const OPENING_QUOTE = /"""|'''|\\*"|['`]/y;
const JSON_SCALAR = /(?:true|false|null|-?\d[\d.eE+-]*)(?=\s*(?:[,}\]]|$))/y;
const ELEMENT_TEXT = /<!\[CDATA\[[^]*?(?:\]\]>|$)|[^<]*/y;
const IN_QUERY = /[^\s&"'<]*/y;
/** ADO.NET and ODBC allow spaces. */
const IN_ADO = /[^;"\r\n]*/y;
const WORD = /[^\s"]*/y;
const IN_BRACES = /[^,}\]"\r\n]*/y;

function plain(text: string, at: number, pattern: RegExp, mask = MASK): Replacement {
  const value = matchAt(pattern, text, at);
  return { end: at + value.length, shown: isHidden(value) ? value : mask };
}

/** Whether there is nothing left to hide. What follows a mask is the rest of a string that was masked by itself. */
function isHidden(value: string): boolean {
  return isFlag(value) || value.startsWith(`${MASK}\\`);
}

function quoted(text: string, at: number, quote: string): Replacement {
  const from = at + quote.length;
  let to = text.indexOf(quote, from);
  while (to >= 0) {
    // YAML and SQL write a single quote twice.
    const isDoubled = quote === "'" && text[to + 1] === "'";
    if (!isDoubled && !isEscaped(text, to)) break;
    to = text.indexOf(quote, to + (isDoubled ? 2 : 1));
  }
  if (to < 0) return { end: text.length, shown: from === text.length ? quote : quote + MASK };
  const value = text.slice(from, to);
  return { end: to + quote.length, shown: quote + (isFlag(value) ? value : MASK) + quote };
}

function isEscaped(text: string, at: number): boolean {
  let first = at;
  while (text[first - 1] === '\\') first--;
  return (at - first) % 2 === 1;
}

/** A bracket, or else a string or a word, with the colon that makes it a name. */
const TOKEN =
  /([[\]{}])|("[^"\\]*(?:\\[^][^"\\]*)*"?|'[^']*'?|[^\s,:[\]{}]+(?::[^\s,[\]{}"']+)*)(\s*:|\s+=(?=\s))?/g;

/** Keeps the brackets and the names, so that JSON stays JSON. */
function bracketed(text: string, { valueAt, separator, hidesAll }: Field): Replacement {
  const mask = separator.includes('"') ? `"${MASK}"` : MASK;
  let [shown, end, depth, isKept] = ['', valueAt, 0, false];
  TOKEN.lastIndex = valueAt;
  for (let token = TOKEN.exec(text); token; token = TOKEN.exec(text)) {
    const [whole, bracket, word = '', colon] = token;
    const isShown = bracket ?? colon ?? (isKept || isFlag(word));
    shown += text.slice(end, token.index) + (isShown ? whole : mask);
    end = TOKEN.lastIndex;
    isKept = colon !== undefined && !hidesAll && isHarmlessName(word);
    if (bracket) depth += '[{'.includes(bracket) ? 1 : -1;
    if (depth === 0) break;
  }
  // A password may only begin with a bracket.
  const rest = matchAt(/[^\s,;"'\\)}\]][^\s"]*/y, text, end);
  return rest ? { end: end + rest.length, shown: mask } : { end, shown };
}

const NEXT_LINE = /\r?\n[^\r\n]*/y;
const ENTRY = /^(\s*(?:- +)*["']?([\w./-]+)["']? *:)(\s.*)?$/s;

/** A value in YAML, with the lines that belong to it. A mapping keeps its names. */
function block(text: string, { valueAt, hidesAll }: Field, indent: number): Replacement {
  const first = matchAt(REST_OF_LINE, text, valueAt);
  const lines: string[] = [];
  let end = valueAt + first.length;
  for (let at = end, line; (line = matchAt(NEXT_LINE, text, at)); at += line.length) {
    const content = line.trimStart();
    // A comment, or a line of a Helm template, may have any indentation.
    if (content === '' || /^(?:#|\{\{)/.test(content)) continue;
    const depth = line.length - content.length - line.indexOf('\n') - 1;
    if (depth < indent || (depth === indent && (first !== '' || !content.startsWith('- ')))) break;
    lines.push(line);
    end = at + line.length;
  }
  if (!/^(?:[&!]\S+\s*)?(?:#.*)?$/.test(first) || lines.length === 0)
    return { end, shown: lines.length === 0 && isHidden(first) ? first : MASK };
  const shown = maskEntries(lines, hidesAll);
  return { end, shown: shown === lines.join('') ? text.slice(valueAt, end) : shown };
}

function maskEntries(lines: readonly string[], hidesAll: boolean): string {
  /** Lines that begin further right continue a value that is masked. */
  let maskedAt = Infinity;
  const shown = lines.map((line) => {
    const nameAt = line.search(/[^\s-]|$/);
    if (nameAt > maskedAt) return '';
    const [, label, name = '', value = ''] = ENTRY.exec(line) ?? [];
    const isKept = label !== undefined && !hidesAll && (isFlag(value) || isHarmlessName(name));
    maskedAt = isKept ? Infinity : nameAt;
    return isKept ? line : label === undefined ? line.slice(0, nameAt) + MASK : `${label} ${MASK}`;
  });
  return shown.join('');
}
