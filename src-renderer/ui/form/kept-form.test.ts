import { createPinia } from 'pinia';
import { expect, it } from 'vitest';
import { defineKeptForm } from './kept-form';

it.each([
  ['sent', ''],
  ['typed later', 'typed later'],
])('a form that holds "%s" when its write ends is left with "%s"', (typed, left) => {
  const forms = defineKeptForm('test', () => ({ text: '' }))(createPinia());
  forms.of('a').text = 'sent';
  const clearSent = forms.clearLater('a');
  forms.of('a').text = typed;
  clearSent();
  expect(forms.of('a').text).toBe(left);
});
