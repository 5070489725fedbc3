import { mount } from '@vue/test-utils';
import { afterEach, expect, test, vi } from 'vitest';
import { nextTick } from 'vue';
import { showToast } from './toast';
import UiToasts from './UiToasts.vue';

vi.mock('../clipboard', () => ({ copyText: vi.fn() }));
afterEach(() => document.body.replaceChildren());

test('a toast shows text of others so that it cannot change how it reads', async () => {
  const wrapper = mount(UiToasts, { attachTo: document.body });
  showToast({ tone: 'info', title: 'n\u202e1', text: 'a\u001b[31m' });
  await nextTick();
  await nextTick();
  expect(document.body.textContent).toContain('n\\u202e1');
  expect(document.body.textContent).toContain('a\\u001b[31m');
  expect(document.body.innerHTML).not.toMatch(/[\u001b\u202e]/);
  wrapper.unmount();
});

test('a warning that stays has a row in the window, and does not float over it', async () => {
  const wrapper = mount(UiToasts, { attachTo: document.body });
  showToast({ tone: 'warn', title: 'The file ended', stays: true });
  await nextTick();
  const rows = wrapper.get('[aria-live]');
  expect(rows.text()).toBe('The file ended');
  await rows.get('[aria-label=Close]').trigger('click');
  expect(document.body.textContent).not.toContain('The file ended');
  wrapper.unmount();
});
