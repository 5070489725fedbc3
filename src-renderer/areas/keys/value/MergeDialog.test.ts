import { enableAutoUnmount, mount } from '@vue/test-utils';
import { afterEach, expect, it } from 'vitest';
import MergeDialog from './MergeDialog.vue';

enableAutoUnmount(afterEach);

/** What is shown of their side of the first of `length` conflicts. */
function excerpt(length: number, mine: string, theirs: string): string {
  const of = (line: string) => Array.from({ length }, (_, at) => `${at}\n${line}`).join('\n');
  const dialog = mount(MergeDialog, {
    props: { base: of('base'), mine: of(mine), theirs: of(theirs) },
    global: { stubs: { UiDialog: { template: '<div><slot /></div>' } } },
  });
  return dialog.get('pre').text();
}

it.each([
  [20, 'ab ', false],
  [1, 'aא ', false],
  [20, 'aא ', true],
])('%d long conflicts of %j are cut: %s', (length, word, isCut) => {
  expect(excerpt(length, 'mine', word.repeat(1000)).endsWith('…')).toBe(isCut);
});

it.each(['same ', 'одно '])(
  'a conflict that starts with a long run of %j shows where its sides differ',
  (word) => {
    const start = word.repeat(770);
    expect(excerpt(1, `${start}mine`, `${start}theirs`)).toMatch(/^….* theirs$/);
  },
);

it.each(['😀', '👩‍👩‍👧'])('an excerpt does not start inside %s', (emoji) => {
  const start = `${emoji.repeat(2000)}.`;
  expect(excerpt(1, `${start}mine`, `${start}theirs`).replaceAll(emoji, '')).toBe('….theirs');
});
