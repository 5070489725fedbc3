import { enableAutoUnmount, mount } from '@vue/test-utils';
import { afterEach, expect, it, vi } from 'vitest';
import NameDialog from './NameDialog.vue';

enableAutoUnmount(afterEach);

it.each([
  ['follows a rename in another window while nobody types', null, 'theirs'],
  ['keeps what was typed when another window renames the cluster', 'mine', 'mine'],
])('%s', async (_, typed, left) => {
  const send = vi.fn(() => Promise.resolve({ ok: true as const, value: undefined }));
  const texts = { title: 'Rename', description: undefined, label: 'Name', submit: 'Rename' };
  const wrapper = mount(NameDialog, { props: { ...texts, suggestion: 'demo', send, open: true } });
  const field = () => document.querySelector<HTMLInputElement>('input');
  await vi.waitFor(() => expect(field()?.value).toBe('demo'));
  const input = field();
  if (typed !== null && input) {
    input.value = typed;
    input.dispatchEvent(new Event('input'));
  }
  await wrapper.setProps({ suggestion: 'theirs' });
  expect(field()?.value).toBe(left);
});

it('takes no typing while the name is sent', async () => {
  const send = () => new Promise<never>(() => undefined);
  const texts = { title: 'Duplicate', description: undefined, label: 'Name', submit: 'Duplicate' };
  mount(NameDialog, { props: { ...texts, suggestion: 'demo', send, open: true } });
  const field = () => document.querySelector('input');
  await vi.waitFor(() => expect(field()?.closest('fieldset')?.disabled).toBe(false));
  field()?.form?.dispatchEvent(new Event('submit'));
  await vi.waitFor(() => expect(field()?.closest('fieldset')?.disabled).toBe(true));
});
