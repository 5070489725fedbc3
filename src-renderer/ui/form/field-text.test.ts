import { toText } from '@shared/bytes';
import { MAX_PATH } from '@shared/contract/keys';
import { mount } from '@vue/test-utils';
import { describe, expect, it } from 'vitest';
import { type Component, h, ref } from 'vue';
import UiCombobox from './UiCombobox.vue';
import UiSearchInput from './UiSearchInput.vue';
import UiTextArea from './UiTextArea.vue';
import UiTextInput from './UiTextInput.vue';

const LONG = 'a\u05d0'.repeat(100_000);

describe.each<[string, Component, object]>([
  ['a line', UiTextInput, {}],
  ['an area', UiTextArea, {}],
  ['a search', UiSearchInput, { label: 'Search' }],
  ['a combobox', UiCombobox, { options: [], listLabel: 'Keys', completes: true }],
])('%s', (_what, component, props) => {
  function show(text: string) {
    const model = ref(text);
    const onTyped = (typed: string) => (model.value = typed);
    const form = mount(() =>
      h(component, { ...props, placeholder: 'Key', modelValue: model.value, 'onUpdate:modelValue': onTyped }),
    );
    return { model, field: form.get<HTMLInputElement>('input, textarea') };
  }

  it('keeps a very long text whole and out of the field, until the user types another', async () => {
    const { model, field } = show(LONG);
    expect(field.element.value).toHaveLength(0);
    expect(field.element.placeholder).toBe('Too long to show. Type to replace it.');
    expect(model.value).toBe(LONG);
    await field.setValue('b');
    expect([model.value, field.element.value, field.element.placeholder]).toEqual(['b', 'b', 'Key']);
  });

  it('leaves out a shorter text only if it is slow to draw', () => {
    expect(show('אa'.repeat(9000)).field.element.value).toHaveLength(0);
    expect(show('ba'.repeat(9000)).field.element.value).toHaveLength(18_000);
  });

  it('shows all that the user pastes', async () => {
    const { model, field } = show('');
    await field.setValue(LONG);
    expect([model.value, field.element.value]).toEqual([LONG, LONG]);
  });

  it('shows the longest key', () => {
    const key = toText(new Uint8Array(MAX_PATH).fill(0xff));
    expect(show(key).field.element.value).toBe(key);
  });
});
