import { expect, it } from 'vitest';
import { globRegex } from './glob';

const matching = (glob: string, texts: string, matchCase = true) =>
  texts
    .split(' ')
    .filter((text) => globRegex(glob, matchCase).test(Buffer.from(text).toString('latin1')))
    .join(' ');

it.each([
  ['n[34]', 'n2 n3 n4 n34 n[34]', 'n3 n4'],
  ['*[0-2a]*[!x]', 'b1y bay b3y b1x', 'b1y bay'],
  ['[^3]', '3 4 é 44', '4 é'],
  ['[äé]', 'ä é è', 'ä é'],
  ['[б-я]', 'а б п р я ё z Б', 'б п р я'],
  ['[*?]', '* ? a', '* ?'],
  ['[]-]', '] - a', '] -'],
  ['[\\x41-\\x42\\\\]', 'A B C \\', 'A B \\'],
  ['a[3', 'a3 a[3', 'a[3'],
  ['a[]', 'a a[]', 'a[]'],
  ['a\\x5b3]', 'a3 a[3]', 'a[3]'],
  ['[9-0]', '0 5 9', ''],
])('the glob %s matches, of %s: %s', (glob, texts, wanted) => {
  expect(matching(glob, texts)).toBe(wanted);
});

it('a set ignores case when the glob does', () => {
  expect(matching('[a-cÉ]', 'b B é d D', false)).toBe('b B é');
  expect(matching('[!a-c]', 'b B d', false)).toBe('d');
});
