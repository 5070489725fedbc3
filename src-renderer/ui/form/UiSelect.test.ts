import { enableAutoUnmount, flushPromises, mount } from '@vue/test-utils';
import { SelectItem } from 'reka-ui';
import { afterEach, expect, it } from 'vitest';
import UiSelect from './UiSelect.vue';

enableAutoUnmount(afterEach);

it('builds only its chosen item until it is opened', async () => {
  const options = ['a', 'b', 'c'].map((value) => ({ value, label: value }));
  const select = mount(UiSelect, {
    props: { options, label: 'Letter', modelValue: 'b' },
    attachTo: document.body,
  });
  await flushPromises();
  expect(select.findAllComponents(SelectItem)).toHaveLength(1);
  await select.get('[role=combobox]').trigger('keydown', { key: 'Enter' });
  await flushPromises();
  expect(document.querySelectorAll('[role=option]')).toHaveLength(3);
});
