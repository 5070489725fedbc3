import { mount } from '@vue/test-utils';
import { expect, it, vi } from 'vitest';
import PasteLines from './PasteLines.vue';

const paste = { risk: 'lines', text: '' };
vi.mock('./open-terminals', () => ({ useTerminals: () => ({ wishes: { paste } }) }));

function questionFor(text: string): string {
  paste.text = text;
  return mount(PasteLines, { global: { stubs: { UiDialog: { template: '<div><slot /></div>' } } } }).text();
}

it('empty lines and blanks cannot hide a command', () => {
  const question = questionFor(`echo hi${'\n'.repeat(3000)}${' '.repeat(3000)}touch x\n`);
  expect(question).toContain('echo hi\n … touch x');
  expect(question).toContain('2 lines of text, 6,015 characters in all');
  expect(question).not.toContain('Only the beginning');
});

it('a Braille blank is written out, and a cut preview says so', () => {
  const question = questionFor(`echo hi ${'\u2800'.repeat(2100)};touch x\n`);
  expect(question).toContain('echo hi \\u2800');
  expect(question).toContain('Only the beginning');
});
