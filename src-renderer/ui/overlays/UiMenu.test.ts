import { enableAutoUnmount, flushPromises, mount } from '@vue/test-utils';
import { afterEach, expect, it, onTestFinished, vi } from 'vitest';
import UiMenu from './UiMenu.vue';

enableAutoUnmount(afterEach);

it('a dismissed menu returns the focus at once, and does not take it from what opens next', async () => {
  vi.useFakeTimers({ toFake: ['setTimeout'] });
  onTestFinished(() => void vi.useRealTimers());
  const menu = mount(UiMenu, { props: { label: 'More', items: [], open: true }, attachTo: document.body });
  await flushPromises();
  await menu.setProps({ open: false });
  await flushPromises();
  expect(document.activeElement).toBe(menu.get('button').element);

  const field = document.body.appendChild(document.createElement('input'));
  onTestFinished(() => field.remove());
  field.focus();
  vi.runAllTimers();
  expect(document.activeElement).toBe(field);
});
