import { expect, it } from 'vitest';
import { changedLines } from './value-lines';

it.each([
  [null, 'a\nb', ['+ a', '+ b']],
  ['', null, ['- ']],
  ['1\n2\n3\n4\n5\n6\n7', '1\n2\n3\nx\n5\n6\n7', ['  2', '  3', '- 4', '+ x', '  5', '  6']],
  ['a\na', 'a\na\na', ['  a', '  a', '+ a']],
])('from %j to %j', (before, after, lines) => {
  expect(changedLines(before, after)).toEqual(lines);
});
