import { expect, it } from 'vitest';
import { hasManySigns, SIGNS } from './signs';

it.each([
  '\u202a',
  '\u202b',
  '\u202c',
  '\u2060',
  '\u200d',
  '\ufe0f',
  '\u3164',
  '\u{e0041}',
  '\r',
  '\0',
  '\x85',
])('the hidden character number %# gets a sign in a word', (hidden) => {
  expect(`adm${hidden}in`.match(SIGNS)).toEqual([hidden]);
});

it.each([
  ['tabs and line ends', 'a\tb\r\nc\n'],
  ['joined emoji', '\u{1f469}\u200d\u{1f692} \u2764\ufe0f 1\ufe0f\u20e3'],
  ['flags', '\u{1f3f4}\u{e0067}\u{e0062}\u{e0073}\u{e0063}\u{e0074}\u{e007f}'],
  ['Persian words', '\u0645\u06cc\u200c\u0631\u0648\u0645'],
  ['Korean words in separate jamo', '한국어'.repeat(20).normalize('NFD')],
  ['Sanskrit words', 'कार्त्स्न्य'.repeat(20)],
  ['rows of joined emoji', '\u{1f468}\u200d\u{1f469}\u200d\u{1f467}'.repeat(20)],
  ['ten accents', `e${'\u0301'.repeat(10)}`],
])('%s get no sign', (_what, text) => {
  expect(text.match(SIGNS)).toBeNull();
});

it('a text has many signs only when they lie close together', () => {
  expect(['\u200b', '\u200b\n'].map((part) => hasManySigns(part.repeat(3000)))).toEqual([true, false]);
});

it.each(['jos\u00e9\u200d', '\u043c\u200c\u0438', '\u00e9\u{e0141}', '\u{1f3f4}\u{e0065}'])(
  'the hidden character number %# gets a sign, because it shapes nothing there',
  (text) => {
    expect(text.match(SIGNS)).toHaveLength(1);
  },
);
