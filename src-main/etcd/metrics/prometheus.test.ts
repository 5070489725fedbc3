import { expect, it } from 'vitest';
import { parseSamples } from './prometheus';

it.each([
  ['up 1', {}, 1],
  ['up 2.147483648e+09 1700000000000', {}, 2147483648],
  ['up{} +Inf', {}, Infinity],
  ['up -Inf\r', {}, -Infinity],
  ['up NaN', {}, NaN],
  ['up{a="1",b="x, y} 2",} 3', { a: '1', b: 'x, y} 2' }, 3],
  [String.raw`up{a="\"q\" \\n \n"} 0`, { a: '"q" \\n \n' }, 0],
])('reads the line %s', (line, labels, value) => {
  expect(parseSamples(`# HELP up 1\n${line}\n`)).toEqual(new Map([['up', [{ labels, value }]]]));
});

it('finds no samples in a web page', () => {
  expect(parseSamples('<html>\nNot Found\n404 page not found\nup1\n</html>').size).toBe(0);
});
