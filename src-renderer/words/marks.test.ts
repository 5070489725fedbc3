import { expect, it } from 'vitest';
import { piecesOf } from './marks';

const shown = (text: string, search: string, ignoreCase = true) =>
  piecesOf(text, search, ignoreCase)
    .map((piece) => (piece.isMatch ? `[${piece.text}]` : piece.text))
    .join('');

it.each([
  ['Users', 'us', true, '[Us]ers'],
  ['Users', 'us', false, 'Users'],
  ['Users', '', true, 'Users'],
  ['aXbx', 'x', true, 'a[X]b[x]'],
  ['aaa', 'aa', true, '[aa]a'],
  ['a.b', '.', false, 'a[.]b'],
  ['a\\\\b', '\\\\', true, 'a[\\\\]b'],
  ['ГОРОД', 'род', true, 'ГО[РОД]'],
  ['İx', 'x', true, 'İ[x]'],
])('in %j, the search %j marks its matches (ignoring case: %s)', (text, search, ignoreCase, marked) => {
  expect(shown(text, search, ignoreCase)).toBe(marked);
});

it('only the first 20 matches are marked, and the rest of the text stays', () => {
  expect(shown('ex'.repeat(2000), 'e')).toBe('[e]x'.repeat(20) + 'ex'.repeat(1980));
});

it('a very long search marks nothing, and does not fail', () => {
  expect(shown('abc', 'abc defg '.repeat(22_000))).toBe('abc');
});
