import { mount } from '@vue/test-utils';
import { expect, it, vi } from 'vitest';
import PasteLines from './PasteLines.vue';

const paste = { risk: 'lines', text: '' };
vi.mock('./open-terminals', () => ({ useTerminals: () => ({ wishes: { paste } }) }));

function questionFor(text: string): string {
  paste.text = text;
  return mount(PasteLines, { global: { stubs: { UiDialog: { template: '<div><slot /></div>' } } } }).text();
}

it.each([
  ['\n', 30],
  ['\r', 30],
  [' ', 3000],
  ['\ufffc', 600],
])('a command behind %j, %i times, is not left out without a warning', (blank, times) => {
  expect(questionFor(`echo hi${blank.repeat(times)};touch x\n`)).toContain('only the beginning');
});

it('a short text is shown whole, with what looks blank written out', () => {
  const question = questionFor('echo \u2800\r\ntouch x\n');
  expect(question).toContain('echo \\u2800\ntouch x');
  expect(question).not.toContain('only the beginning');
});
