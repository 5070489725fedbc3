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
  ['Korean words in separate jamo', '한국어'.repeat(20).normalize('NFD')],
  ['Sanskrit words', 'कार्त्स्न्य'.repeat(20)],
  ['rows of joined emoji', '\u{1f468}\u200d\u{1f469}\u200d\u{1f467}'.repeat(20)],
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

it('no character forms an endless grapheme with itself, nor as a link between letters or emoji', () => {
  const segmenter = new Intl.Segmenter();
  const isOne = (text: string) => segmenter.segment(text).containing(0)?.segment === text;
  const all = Array.from({ length: 0x20000 }, (_, point) => String.fromCodePoint(point));
  const marks = all.filter((each) => /\p{M}|\u200d/u.test(each));
  const links = ['\u0915', '\u{1f469}'].flatMap((base) =>
    marks.flatMap((mark) => [base + mark, `${base}\u0301${mark}`, `${base}${mark}\u0301`]),
  );
  const runs = [...all, ...links].filter((each) => isOne(each.repeat(3))).map((each) => each.repeat(200));
  expect(runs).toEqual(expect.arrayContaining(['\u1100'.repeat(200), '\u{1f469}\u200d'.repeat(200)]));
  const isDrawnShort = (run: string) => run.replace(SIGNS, '').length < 100;
  expect(runs.filter((run) => !isDrawnShort(run))).toEqual([]);
});

it.each(['jos\u00e9\u200d', '\u043c\u200c\u0438', '\u00e9\u{e0141}', '\u{1f3f4}\u{e0065}'])(
  'the hidden character number %# gets a sign, because it shapes nothing there',
  (text) => {
    expect(text.match(SIGNS)).toHaveLength(1);
  },
);
