import { EditorState } from '@codemirror/state';
import { expect, it } from 'vitest';
import { type Query, replacementsIn, searchQueryOf } from './query';

const queryOf = (text: string, more: Partial<Query> = {}): Query => ({
  text,
  replacement: '',
  matchCase: false,
  regexp: false,
  byWord: false,
  ...more,
});
const regexp = (text: string) => queryOf(text, { regexp: true });
const stateOf = (doc: string) => EditorState.create({ doc, extensions: EditorState.lineSeparator.of('\n') });

function replaced(text: string, query: Query, replacement: string): string {
  const state = stateOf(text);
  return state.update({ changes: [...replacementsIn(state, { ...query, replacement })] }).newDoc.toString();
}

it.each([
  ['a.c abc A.C', queryOf('a.c'), [0, 8]],
  ['a.c abc A.C', queryOf('a.c', { matchCase: true }), [0]],
  ['a.c abc A.C', regexp('a.c'), [0, 4, 8]],
  ['öl öls köl (öl)', queryOf('öl', { byWord: true }), [0, 12]],
  ['xa b a b', queryOf('a\\sb', { regexp: true, byWord: true }), [5]],
  ['\u00e9 e\u0301', queryOf('\u00e9'), [0, 2]],
  ['a\nb a\\nb', regexp('a\\nb'), [0]],
  ['a\nb a\\nb', queryOf('a\\nb'), [4]],
  ['\\\\host \\', queryOf('\\\\'), [0]],
  ['a\r\nb\r\n', regexp('^'), [0, 3, 6]],
  ['a\r\nb\r\n', regexp('\\n'), [1, 4]],
  ['a\n😀\n', regexp('^'), [0, 2, 5]],
])('in %j, %j is found at %j', (text, query, starts) => {
  expect(Array.from(replacementsIn(stateOf(text), query), ({ from }) => from)).toEqual(starts);
});

it('refuses what is no regular expression, also between the edges of a word', () => {
  const query = queryOf('a)(b', { regexp: true, byWord: true });
  expect(searchQueryOf(query).valid).toBe(false);
});

it.each([
  [regexp('(\\w)=(\\d)(x)?'), '$2$10$3$$$&$9\\t', '1a0$a=1$9\t 2b0$b=2$9\t'],
  [queryOf('='), '$&', 'a$&1 b$&2'],
  [queryOf('a=1'), 'D:\\new\\temp\\\\', 'D:\\new\\temp\\\\ b=2'],
  [regexp('^\\s*'), '#', '#a=1 b=2'],
  [regexp('$'), ';', 'a=1 b=2;'],
])('%j is replaced by %j', (query, by, result) => {
  expect(replaced('a=1 b=2', query, by)).toBe(result);
});

it.each([
  ['^', '#'],
  ['$', ';'],
  ['.*', '<$&>'],
  ['\\s+$', ''],
  ['\\s+', '_'],
  ['\\s', '_'],
  ['\\s\\s', '_'],
  ['2\\sc', '_'],
  ['[=\\s]', '_'],
  ['[^\\s]', '_'],
  ['^\\n', ''],
  ['([^\\n]*)\\n', '$1;\\n'],
  ['[^=]+$', 'x'],
  ['[^\\n]*', '<$&>'],
  ['[^\\r\\n]*\\n', '$&$&'],
  ['\\n', ','],
  ['\\n{2}', '\\n'],
  ['(?<=(\\n))b(.*\\n)', '$2$1'],
  ['=', '\\n'],
  ['\\\\r|$', '\\n'],
])('replacing %j by %j treats CRLF as it treats LF', (pattern, by) => {
  const text = 'a=1 \n\nb=2\nc=3';
  const withCrlf = (lines: string) => lines.replaceAll('\n', '\r\n');
  expect(replaced(withCrlf(text), regexp(pattern), by)).toBe(withCrlf(replaced(text, regexp(pattern), by)));
});

it.each([
  ['\\r\\n', '\\n', 'a\nb\nc\n'],
  ['\\r', '', 'a\nb\nc\n'],
  ['\\x0D', '', 'a\nb\nc\n'],
  ['\\n', '\\r\\n', 'a\r\nb\r\nc\r\n'],
  ['\\r$', '', 'a\nb\nc\n'],
  ['\\s', '_', 'a_b_c_'],
  ['\\r|^', '', 'a\nb\nc\n'],
  ['[^]+', '$&', 'a\r\nb\nc\r\n'],
])('replacing %j by %j changes mixed line ends only as it says', (pattern, by, result) => {
  expect(replaced('a\r\nb\nc\r\n', regexp(pattern), by)).toBe(result);
});
