<script setup lang="ts">
import { Search, X } from '@lucide/vue';
import { useTemplateRef } from 'vue';
import { t } from '../../i18n/text';
import UiIconButton from '../buttons/UiIconButton.vue';
import UiTextInput from './UiTextInput.vue';

/** A search field. Escape or its button clears it; Escape in an empty field passes through. */
const { label, placeholder, mono, invalid, describedBy } = defineProps<{
  /** Accessible name. */
  label: string;
  placeholder?: string | undefined;
  mono?: boolean | undefined;
  invalid?: boolean | undefined;
  describedBy?: string | undefined;
}>();
const emit = defineEmits<{
  /** Enter or the down arrow: moves on to the results. */
  results: [];
}>();
const model = defineModel<string>({ required: true });
const input = useTemplateRef<{ readonly focus: () => void; readonly select: () => void }>('input');

function onEscape(event: KeyboardEvent): void {
  if (model.value === '') return;
  event.stopPropagation();
  model.value = '';
}
function clear(): void {
  model.value = '';
  input.value?.focus();
}
defineExpose({ focus: () => input.value?.focus(), select: () => input.value?.select() });
</script>

<template>
  <div class="relative">
    <Search
      class="pointer-events-none absolute top-1/2 left-2 size-3.5 -translate-y-1/2 text-ink-faint"
      aria-hidden="true"
    />
    <UiTextInput
      ref="input"
      v-model="model"
      class="pl-7 text-ellipsis placeholder:font-sans placeholder:text-base"
      :class="model === '' ? 'pr-1' : 'pr-7'"
      :mono="mono"
      :label="label"
      :placeholder="placeholder"
      :invalid="invalid"
      :described-by="describedBy"
      @keydown.esc="onEscape"
      @keydown.enter.prevent="emit('results')"
      @keydown.down.prevent="emit('results')"
    />
    <div v-if="model !== ''" class="absolute top-0.5 right-0.5">
      <UiIconButton :icon="X" size="sm" :label="t('ui.clearSearch')" @click="clear" />
    </div>
  </div>
</template>
