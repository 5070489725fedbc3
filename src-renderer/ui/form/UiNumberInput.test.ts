import { enableAutoUnmount, mount } from '@vue/test-utils';
import { afterEach, expect, it } from 'vitest';
import type { TypedNumber } from './typed-number';
import UiNumberInput from './UiNumberInput.vue';

enableAutoUnmount(afterEach);

function show(first: TypedNumber) {
  const wrapper = mount(UiNumberInput, {
    props: {
      modelValue: first,
      min: 1,
      max: 25,
      step: 10,
      'onUpdate:modelValue': (modelValue: TypedNumber) => void wrapper.setProps({ modelValue }),
    },
  });
  return { wrapper, input: wrapper.get('input') };
}

it.each([
  ['1h', '1h'],
  ['3600 sec', '3600 sec'],
  ['1,5', '1,5'],
  ['0,500', '0,500'],
  ['0x10', '0x10'],
  ['60,000', 60_000],
  ['1.', 1],
  [' 0.50', 0.5],
  [' ', null],
])('keeps %j as it is typed, and reads it as %j', async (text, value) => {
  const { wrapper, input } = show(7);
  await input.setValue(text);
  expect(wrapper.emitted('update:modelValue')).toEqual([[value]]);
  expect(input.element.value).toBe(text);
});

it('shows what the form sets', async () => {
  const { wrapper, input } = show('1h');
  expect(input.element.value).toBe('1h');
  await wrapper.setProps({ modelValue: null });
  expect(input.element.value).toBe('');
});

it.each([
  [10, 'ArrowUp', '20'],
  [20, 'ArrowUp', '25'],
  [5, 'ArrowDown', '1'],
  [11.2, 'ArrowDown', '1.2'],
  ['1h', 'ArrowUp', '1h'],
])('steps from %j with %s to %s', async (from, key, to) => {
  const { input } = show(from);
  await input.trigger('keydown', { key });
  expect(input.element.value).toBe(to);
});
