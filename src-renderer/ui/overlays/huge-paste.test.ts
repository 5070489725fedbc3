import { expect, it } from 'vitest';
import { refuseHugePaste } from './huge-paste';

it.each([
  ['textarea', 5000, 'a\n', true],
  ['textarea', 50_000, 'a\n', false],
  ['input', 1e6, 'a', false],
  ['div', 1e6, 'a', true],
])('whether a %s takes %i times %j: %s', (tag, times, part, isTaken) => {
  const field = document.createElement(tag);
  field.addEventListener('beforeinput', refuseHugePaste);
  const paste = new InputEvent('beforeinput', { data: part.repeat(times), cancelable: true });
  expect(field.dispatchEvent(paste)).toBe(isTaken);
});
