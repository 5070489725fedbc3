import { mount } from '@vue/test-utils';
import { expect, it, vi } from 'vitest';
import PasteLines from './PasteLines.vue';

const paste = { risk: 'lines', text: `echo hi${'\n'.repeat(3000)}${' '.repeat(3000)}touch x\n` };
vi.mock('./open-terminals', () => ({ useTerminals: () => ({ wishes: { paste } }) }));

it('empty lines and blanks cannot hide a command', () => {
  const text = mount(PasteLines, {
    global: { stubs: { UiDialog: { template: '<div><slot /></div>' } } },
  }).text();
  expect(text).toContain('echo hi\n … touch x');
  expect(text).toContain('2 lines of text, 6,015 characters in all');
});
