import { expect, it } from 'vitest';
import { refuseHugePaste } from './huge-paste';

it.each([
  ['textarea', 5000, 'a\n', true],
  ['textarea', 50_000, 'a\n', false],
  ['textarea', 9000, 'a\r\n', true],
  ['textarea', 50_000, '\r', false],
  ['textarea', 5000, '键', true],
  ['textarea', 50_000, '\u05d0a', false],
  ['input', 45_000, '\u0301', false],
  ['input', 50_000, 'a\u0001', false],
  ['input', 500, `\u200f${'1 '.repeat(20)}`, false],
  ['input', 1e6, 'a', false],
  ['div', 1e6, 'a', true],
])('whether a %s takes %i times %j: %s', (tag, times, part, isTaken) => {
  const field = document.createElement(tag);
  field.addEventListener('beforeinput', refuseHugePaste);
  const paste = new InputEvent('beforeinput', { data: part.repeat(times), cancelable: true });
  expect(field.dispatchEvent(paste)).toBe(isTaken);
});
