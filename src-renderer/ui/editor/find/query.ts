import { SearchQuery } from '@codemirror/search';
import type { EditorState } from '@codemirror/state';
import { literalSource } from '@shared/literal-source';
import { isAtCrlf } from '../lines/line-ends';

/** What the find bar holds. Only a regular expression and its replacement have escapes. */
export interface Query {
  readonly text: string;
  readonly replacement: string;
  readonly matchCase: boolean;
  readonly regexp: boolean;
  readonly byWord: boolean;
}

interface Replacement {
  readonly from: number;
  readonly to: number;
  readonly insert: string;
}

/** A set or an escape in the source of a regular expression. */
const SET_OR_ESCAPE = /\[(?:\\.|[^\\\]])*\]|\\(?:x0[dD]|u000[dD]|.)/gs;
/** Any place but between CR and LF. With `\r` in the source, the library would stop searching line by line. */
const OUTSIDE_CRLF = String.raw`(?<!\x0d$)`;
/** `\n`, `\s`, or a set that includes one of them. */
const MATCHES_LF = /^(?:\[(?!\^)(?:\\.|[^\\])*?)?\\[ns]/s;
/** Any place but inside a word. The library's `wholeWord` misses matches of a pattern that can span lines. */
const WORD_EDGE = String.raw`(?:(?<![\p{Alphabetic}\p{M}\p{N}_])|(?![\p{Alphabetic}\p{M}\p{N}_]))`;
const ESCAPES: Readonly<Record<string, string>> = { '\\n': '\n', '\\r': '\r', '\\t': '\t', '\\\\': '\\' };

/**
 * The library's query for ours; it is not `valid` when the text is empty or no regular expression. Plain text becomes a regular
 * expression too, because the library's plain search normalises each character of the value.
 */
export function searchQueryOf(query: Query): SearchQuery {
  const { text, regexp, byWord, matchCase } = query;
  if (text === '' || !compiles(regexp ? text : literal(text))) return new SearchQuery({ search: '' });
  const source = regexp ? keepingCrlf(text) : literal(text);
  const search = byWord ? `${WORD_EDGE}(?:${source})${WORD_EDGE}` : source;
  return new SearchQuery({ search, regexp: true, caseSensitive: matchCase });
}

/**
 * The change for each match, in order. The library's own commands would write "undefined" for an unmatched group, skip some empty
 * matches, and put a bare LF into a text with CRLF.
 */
export function* replacementsIn(state: EditorState, query: Query): Generator<Replacement> {
  const searchQuery = searchQueryOf(query);
  if (!searchQuery.valid) return;
  const template = query.replacement.replace(/\\[nrt\\]/g, (escape) => ESCAPES[escape] ?? escape);
  const crlfTemplate = namesCr(query.text) ? template : template.replace(/\r?\n/g, '\r\n');
  const pattern = new RegExp(searchQuery.search, query.matchCase ? 'gmu' : 'gimu');
  for (const match of state.doc.toString().matchAll(pattern)) {
    const from = match.index;
    const insert = query.regexp
      ? withGroups(isAtCrlf(state.doc, from) ? crlfTemplate : template, match)
      : query.replacement;
    yield { from, to: from + match[0].length, insert };
  }
}

/** The text of a query that finds a selection. It is empty for a plain query of several lines, which the field cannot hold. */
export function textToFind(selected: string, { regexp }: Query): string {
  // A selection to the end of a line includes the CR of a CRLF.
  const text = selected.replace(/\r(?=\n|$)/g, '');
  if (!regexp) return /[\n\r]/.test(text) ? '' : text;
  return literalSource(text).replaceAll('\n', '\\n').replaceAll('\r', '\\r');
}

/** A pattern that is too long for the browser fails only when it runs. */
function compiles(source: string): boolean {
  try {
    new RegExp(source, 'iu').test('');
    return true;
  } catch {
    return false;
  }
}

/** A letter with an accent may be stored as one character or as two. */
function literal(text: string): string {
  const forms = new Set([text, text.normalize('NFC'), text.normalize('NFD')]);
  return [...forms].map(literalSource).join('|');
}

/** Whether a pattern asks for CR outside a set. Such a pattern sees the line ends as they are, so that it can change them. */
function namesCr(source: string): boolean {
  return source.match(SET_OR_ESCAPE)?.some((piece) => /^\\(?:r|x0d|u000d)$/i.test(piece)) ?? false;
}

/** CR is an ordinary character in our editors. This makes `\n` and `\s` match a whole CRLF, and lets no match begin or end inside one. */
function keepingCrlf(source: string): string {
  if (namesCr(source)) return source;
  const withLineEnds = source.replace(SET_OR_ESCAPE, (piece) =>
    MATCHES_LF.test(piece) ? String.raw`(?:\r\n|(?!\r\n)${OUTSIDE_CRLF}${piece})` : piece,
  );
  return `${OUTSIDE_CRLF}(?:${withLineEnds})${OUTSIDE_CRLF}`;
}

/** Fills in `$$`, `$&` and `$1`. With fewer than ten groups, `$10` is the first group and a zero. */
function withGroups(template: string, match: RegExpExecArray): string {
  return template.replace(/\$(?:[$&]|\d+)/g, (reference) => {
    if (reference === '$$') return '$';
    if (reference === '$&') return match[0];
    for (let end = reference.length; end > 1; end--) {
      const group = Number(reference.slice(1, end));
      if (group > 0 && group < match.length) return (match[group] ?? '') + reference.slice(end);
    }
    return reference;
  });
}
