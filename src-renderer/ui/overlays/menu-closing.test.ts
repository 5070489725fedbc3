import { enableAutoUnmount, flushPromises, mount } from '@vue/test-utils';
import { afterEach, beforeEach, expect, it, onTestFinished, vi } from 'vitest';
import UiContextMenu from './UiContextMenu.vue';
import UiMenu from './UiMenu.vue';

enableAutoUnmount(afterEach);
beforeEach(() => void vi.useFakeTimers({ toFake: ['setTimeout'] }));
afterEach(() => void vi.useRealTimers());

function expectThatAFieldKeepsTheFocus(): void {
  const field = document.body.appendChild(document.createElement('input'));
  onTestFinished(() => field.remove());
  field.focus();
  vi.runAllTimers();
  expect(document.activeElement).toBe(field);
}

it('a dismissed menu returns the focus at once, and does not take it from what opens next', async () => {
  const menu = mount(UiMenu, { props: { label: 'More', items: [], open: true }, attachTo: document.body });
  await flushPromises();
  await menu.setProps({ open: false });
  await flushPromises();
  expect(document.activeElement).toBe(menu.get('button').element);
  expectThatAFieldKeepsTheFocus();
});

it('a dismissed context menu does the same', async () => {
  const list = mount(UiContextMenu, {
    props: { label: 'Row', items: [] },
    slots: { default: '<ul tabindex="0" />' },
    attachTo: document.body,
  }).get('ul');
  list.element.focus();
  await list.trigger('contextmenu');
  await flushPromises();
  expect(document.activeElement?.getAttribute('role')).toBe('menu');
  document.activeElement?.dispatchEvent(new KeyboardEvent('keydown', { key: 'Escape', bubbles: true }));
  await flushPromises();
  expect(document.activeElement).toBe(list.element);
  expectThatAFieldKeepsTheFocus();
});
