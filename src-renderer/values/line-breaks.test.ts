import { toText } from '@shared/bytes';
import { expect, it } from 'vitest';
import { withBreakSigns } from './line-breaks';

it.each([
  ['a\nb\r\nc', 'a↵b↵c'],
  ['a\rb', 'a\\x0db'],
  ['\\x0a', '\\\\x0a'],
  ['\\\n', '\\\\↵'],
])('a row shows %j as %s', (value, shown) => {
  expect(withBreakSigns(toText(new TextEncoder().encode(value)))).toBe(shown);
});
