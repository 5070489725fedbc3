<script setup lang="ts">
import { useTemplateRef } from 'vue';
import { useFieldText } from './field-text';

/** A few lines of text. */
const {
  id,
  rows = 3,
  mono,
  placeholder,
  invalid,
  disabled,
  describedBy,
} = defineProps<{
  id?: string | undefined;
  rows?: number | undefined;
  mono?: boolean | undefined;
  placeholder?: string | undefined;
  invalid?: boolean | undefined;
  disabled?: boolean | undefined;
  describedBy?: string | undefined;
}>();
const model = defineModel<string>({ required: true });
const { text, note } = useFieldText(model);
const area = useTemplateRef<HTMLTextAreaElement>('area');
defineExpose({ focus: () => area.value?.focus(), select: () => area.value?.select() });
</script>

<template>
  <textarea
    :id="id"
    ref="area"
    v-model="text"
    class="field block h-auto resize-y py-1"
    :class="mono ? 'font-mono text-sm' : ''"
    :rows="rows"
    :placeholder="note ?? placeholder"
    :disabled="disabled"
    :aria-invalid="invalid || undefined"
    :aria-describedby="describedBy"
    autocomplete="off"
    autocapitalize="off"
    spellcheck="false"
  ></textarea>
</template>
