import { expect, it } from 'vitest';
import { refuseHugePaste } from './huge-paste';

it.each([
  ['textarea', 5000, 'a\n', true],
  ['textarea', 50_000, 'a\n', false],
  ['textarea', 50_000, '\r', false],
  ['input', 5000, '\u0301', false],
  ['input', 1e6, 'a', false],
  ['div', 1e6, 'a', true],
])('whether a %s takes %i times %j: %s', (tag, times, part, isTaken) => {
  const field = document.createElement(tag);
  field.addEventListener('beforeinput', refuseHugePaste);
  const paste = new InputEvent('beforeinput', { data: part.repeat(times), cancelable: true });
  expect(field.dispatchEvent(paste)).toBe(isTaken);
});

it('the text in a field counts, unless the paste replaces it', () => {
  const data = '1 '.repeat(8000);
  const field = Object.assign(document.createElement('input'), { value: data });
  field.addEventListener('beforeinput', refuseHugePaste);
  const paste = () => field.dispatchEvent(new InputEvent('beforeinput', { data, cancelable: true }));
  expect(paste()).toBe(false);
  field.select();
  expect(paste()).toBe(true);
});
