import { expect, it } from 'vitest';
import { shown } from '../visible-text';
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
  ['ten accents', `e${'\u0301'.repeat(10)}`],
])('%s get no sign', (_what, text) => {
  expect(text.match(SIGNS)).toBeNull();
});

it.each([12, 200])('piles of %i accents count as signs, and take no room', (accents) => {
  const letter = `a${'\u0301'.repeat(accents)}`;
  expect([1000, 3000].map((count) => hasManySigns(letter.repeat(count)))).toEqual([false, true]);
});

it('every character that joins the letter before it can form a pile', () => {
  const segmenter = new Intl.Segmenter();
  const missed = Array.from({ length: 0x20000 }, (_, point) => String.fromCodePoint(point)).filter(
    (each) =>
      segmenter.segment(`a${each}`).containing(1)?.index === 0 && `a${each.repeat(11)}`.search(SIGNS) < 0,
  );
  expect(missed).toEqual([]);
});

it('a run of characters that join the next one is cut, in editors and in labels', () => {
  const segmenter = new Intl.Segmenter();
  const runs = Array.from({ length: 0x20000 }, (_, point) => String.fromCodePoint(point))
    .filter((each) => segmenter.segment(`${each}a`).containing(each.length)?.index === 0)
    .map((each) => each.repeat(11));
  expect(runs).toContain('\u070f'.repeat(11));
  expect(runs.filter((run) => run.search(SIGNS) < 0 || shown(run) === run)).toEqual([]);
});

it.each(['jos\u00e9\u200d', '\u043c\u200c\u0438', '\u00e9\u{e0141}', '\u{1f3f4}\u{e0065}'])(
  'the hidden character number %# gets a sign, because it shapes nothing there',
  (text) => {
    expect(text.match(SIGNS)).toHaveLength(1);
  },
);
