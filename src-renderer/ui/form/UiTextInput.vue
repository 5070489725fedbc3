<script setup lang="ts">
import { nextTick, onMounted, useTemplateRef } from 'vue';
import { useFieldText } from './field-text';

/** One line of text. */
const { id, mono, placeholder, invalid, disabled, describedBy, autofocus, selectFrom, label } = defineProps<{
  id?: string | undefined;
  mono?: boolean | undefined;
  placeholder?: string | undefined;
  invalid?: boolean | undefined;
  disabled?: boolean | undefined;
  describedBy?: string | undefined;
  autofocus?: boolean | undefined;
  /** Where the selection begins when the field first gets the focus, in characters. Other fields have all of it selected. */
  selectFrom?: number | undefined;
  /** Accessible name, when no visible label refers to it. */
  label?: string | undefined;
}>();
const model = defineModel<string>({ required: true });
const { text, note } = useFieldText(model);
const input = useTemplateRef<HTMLInputElement>('input');
onMounted(() => {
  if (autofocus) input.value?.focus();
});
let hadFocus = false;
/** A dialog that moves the focus here selects the text right after it, and typing would replace all of it. */
async function onFocus(): Promise<void> {
  const element = input.value;
  const isFirst = !hadFocus;
  hadFocus = true;
  if (selectFrom === undefined || !isFirst || !element) return;
  await nextTick();
  element.setSelectionRange(selectFrom, element.value.length);
}
defineExpose({ focus: () => input.value?.focus(), select: () => input.value?.select() });
</script>

<template>
  <input
    :id="id"
    ref="input"
    v-model="text"
    type="text"
    class="field"
    :class="mono ? 'font-mono text-sm' : ''"
    :placeholder="note ?? placeholder"
    :disabled="disabled"
    :aria-label="label"
    :aria-invalid="invalid || undefined"
    :aria-describedby="describedBy"
    autocomplete="off"
    autocapitalize="off"
    spellcheck="false"
    @focus="onFocus"
  />
</template>
