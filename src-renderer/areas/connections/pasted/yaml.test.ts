import { expect, test } from 'vitest';
import { looksLikeYaml, yamlEntries } from './yaml';

// These texts are ten times as long as a paste may be. Work that grows with the square of their length took up to 40 s for a
// paste, so here it cannot end within a test's time limit.
test.each([
  ['dashes', '- '.repeat(900_000) + 'a: b'],
  ['lists in brackets', 'k1: [a]\n'.repeat(200_000)],
  ['names', 'k1: v\n'.repeat(300_000)],
  ['block scalars', 'k1: |\n  a\n'.repeat(150_000)],
  ['a name and blanks', 'x'.repeat(500_000) + ' '.repeat(500_000)],
  ['empty lines', '\n'.repeat(1_500_000)],
  ['lists that never end', 'a: ' + '['.repeat(200_000)],
  ['items of nested lists', 'a: ' + '[[a,'.repeat(500_000)],
  ['nested names', Array.from({ length: 1900 }, (_, at) => `${' '.repeat(at)}a:`).join('\n')],
])('2 MB of %s are read without holding up the window', { tags: ['long'] }, (_, text) => {
  expect(() => [looksLikeYaml(text), yamlEntries(text)]).not.toThrow();
});

test('lists in brackets may go over lines, and what follows them is read', () => {
  const text = 'a: [b,\r\n  c]\r\nd:\r\n  e: {f: g,\n h: i}\n  j: |\n    k\n\n    l\nm: n\n';
  expect(yamlEntries(text).map(({ path, value }) => `${path.join('.')}=${value}`)).toEqual([
    'a.#0=b',
    'a.#1=c',
    'd.e.f=g',
    'd.e.h=i',
    'd.j=    k\n\n    l',
    'm=n',
  ]);
});

test.each([
  ['in brackets', 'a: [1, 2, 3, 4]\nb: 5', ['1', '2', '3']],
  ['on lines', 'a: 1\nb: 2\nc: 3\nd: 4', ['1', '2', '3']],
  ['that are empty', 'a: [,,1,2]\nb: 3', ['1']],
])('reading stops at the limit on scalars %s', (_, text, values) => {
  expect(yamlEntries(text, 3).map(({ value }) => value)).toEqual(values);
});
