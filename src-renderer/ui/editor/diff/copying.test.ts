import { expect, it } from 'vitest';
import { realPart } from './copying';

it.each([
  ['an added break', 'abcd', 'ab\ncd', 0, 'abcd'],
  ['a real break', 'ab\r\ncd', 'ab\r\ncd', 1, 'b\r\ncd'],
  ['both kinds beside each other', 'ab\ncd', 'ab\n\nc', 1, 'b\nc'],
  ['added breaks before it and at its end', 'abcdef', 'a\nb\ncd\n', 4, 'cd'],
])('a selection with %s is copied as the real text', (_, real, shown, from, copied) => {
  expect(realPart(real, shown, from)).toBe(copied);
});
