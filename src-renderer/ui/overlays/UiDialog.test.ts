import { enableAutoUnmount, flushPromises, mount } from '@vue/test-utils';
import { afterEach, expect, test, vi } from 'vitest';
import { h, nextTick, ref } from 'vue';
import UiButton from '../buttons/UiButton.vue';
import UiCodeEditor from '../UiCodeEditor.vue';
import { dialogInPlace, isLocked } from './real-dialog.fixture';
import UiDialog from './UiDialog.vue';

enableAutoUnmount(afterEach);

function focusedIn(slots: { readonly default: string; readonly footer: string }): Promise<string> {
  mount(UiDialog, {
    attachTo: document.body,
    props: { open: true, title: 'Title' },
    slots,
  });
  return vi.waitFor(() => {
    const focused = document.activeElement;
    if (!focused?.closest('[role=dialog]')) throw new Error('the focus is not in the dialog');
    return focused.id || (focused.getAttribute('aria-label') ?? '');
  });
}

const footer = '<button id="cancel"></button><button id="delete"></button>';

test.each([
  ['the first field that can be used', '<input disabled /><input id="name" /><input />', footer, 'name'],
  ['the way out, before what cannot be undone', '<p>Delete it?</p>', footer, 'cancel'],
  ['its own close button when it has nothing else', '<p>Done.</p>', '', 'Close'],
])('a dialog that opens has the focus on %s', async (_name, body, foot, expected) => {
  expect(await focusedIn({ default: body, footer: foot })).toBe(expected);
});

test.each([
  ['a busy button locks the fields and editors of its dialog, and leaves the footer alone', false],
  ['a button that works in the background locks nothing', true],
])('%s', async (_name, inBackground) => {
  const busy = ref(true);
  const dialog = mount(UiDialog, {
    attachTo: document.body,
    props: { open: true, title: 'Title' },
    slots: {
      default: () => [h('input'), h(UiCodeEditor, { modelValue: '', label: 'Value' })],
      footer: () => [h('button', { id: 'cancel' }), h(UiButton, { busy: busy.value, inBackground })],
    },
    global: { stubs: dialogInPlace },
  });
  await vi.waitUntil(() => dialog.find('.cm-content').exists(), 30_000);
  const locked = () => [
    isLocked(dialog.get('input')),
    dialog.get('.cm-content').attributes('aria-readonly') === 'true',
    isLocked(dialog.get('#cancel')),
  ];
  expect(locked()).toEqual([!inBackground, !inBackground, false]);
  busy.value = false;
  await flushPromises();
  expect(locked()).toEqual([false, false, false]);
});

test('a field gets the focus when it is refused just after the dialog has unlocked', async () => {
  const [busy, isRefused] = [ref(true), ref(false)];
  const dialog = mount(UiDialog, {
    attachTo: document.body,
    props: { open: true, title: 'Title' },
    slots: {
      default: () => [h('input'), h('input', { id: 'port', 'aria-invalid': isRefused.value })],
      footer: () => h(UiButton, { busy: busy.value }),
    },
    global: { stubs: dialogInPlace },
  });
  await flushPromises();
  dialog.get<HTMLElement>('[role=dialog]').element.focus();
  busy.value = false;
  await nextTick();
  isRefused.value = true;
  await vi.waitUntil(() => document.activeElement instanceof HTMLInputElement);
  expect(document.activeElement?.id).toBe('port');
});

test.each([
  ['closes an untouched dialog', false, 1, true],
  ['leaves a dialog open once the user has typed in it', true, 1, false],
  ['leaves a dialog open that the same double click opened', false, 2, false],
])('a click outside %s', async (_name, types, detail, closes) => {
  const dialog = mount(UiDialog, {
    attachTo: document.body,
    props: { open: true, title: 'Title' },
    slots: { default: '<input />' },
    global: { stubs: dialogInPlace },
  });
  await flushPromises();
  // The library starts to listen in a timer, so that it misses the click that opened the dialog.
  await new Promise((resolve) => setTimeout(resolve));
  if (types) await dialog.get('input').setValue('a');
  await dialog.get('.bg-shade').trigger('pointerdown');
  await flushPromises();
  await dialog.get('.bg-shade').trigger('click', { detail });
  expect(dialog.emitted('update:open')).toEqual(closes ? [[false]] : undefined);
});
