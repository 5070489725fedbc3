import { mount } from '@vue/test-utils';
import { expect, it } from 'vitest';
import MergeDialog from './MergeDialog.vue';

it.each([
  [20, 'ab ', false],
  [1, 'aא ', false],
  [20, 'aא ', true],
])('%d long conflicts of %j are cut: %s', (length, word, isCut) => {
  const of = (line: string) => Array.from({ length }, (_, at) => `${at}\n${line}`).join('\n');
  const dialog = mount(MergeDialog, {
    props: { base: of('base'), mine: of('mine'), theirs: of(word.repeat(1000)) },
    global: { stubs: { UiDialog: { template: '<div><slot /></div>' } } },
  });
  expect(dialog.get('pre').text().endsWith('…')).toBe(isCut);
  dialog.unmount();
});
