import { expect, test } from 'vitest';
import { ignoreComposingKeys } from './composition';

test('a key that an input method takes reaches no field', () => {
  ignoreComposingKeys();
  const field = document.body.appendChild(document.createElement('input'));
  const heard: string[] = [];
  field.addEventListener('keydown', ({ key }) => heard.push(key));
  const press = (key: string, isComposing: boolean) =>
    field.dispatchEvent(new KeyboardEvent('keydown', { key, isComposing, bubbles: true }));
  press('Enter', true);
  press('Escape', true);
  press('Enter', false);
  expect(heard).toEqual(['Enter']);
});
