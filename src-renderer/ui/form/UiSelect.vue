<script setup lang="ts">
import { Check, ChevronDown } from '@lucide/vue';
import {
  SelectContent,
  SelectItem,
  SelectItemIndicator,
  SelectItemText,
  SelectPortal,
  SelectRoot,
  SelectTrigger,
} from 'reka-ui';
import { computed, ref } from 'vue';

/** A choice of a few. `label` is the accessible name; an option's `hint` is shown after it. */
const {
  options,
  label,
  id,
  disabled,
  size = 'md',
} = defineProps<{
  options: readonly {
    value: string;
    label: string;
    hint?: string | undefined;
    disabled?: boolean | undefined;
  }[];
  label: string;
  id?: string | undefined;
  disabled?: boolean | undefined;
  size?: 'sm' | 'md' | undefined;
}>();
const model = defineModel<string>({ required: true });
/** reka-ui reserves '' for "nothing chosen"; for us it is a value like any other. */
const EMPTY = '\u0000';
const inner = computed({
  get: () => (model.value === '' ? EMPTY : model.value),
  set: (value) => (model.value = value === EMPTY ? '' : value),
});
const chosen = computed(() => options.find((option) => option.value === model.value));
/** reka-ui builds the items of a closed select, too, at about a millisecond each. */
const isOpen = ref(false);
const built = computed(() => (isOpen.value ? options : options.filter((each) => each === chosen.value)));
</script>

<template>
  <SelectRoot v-model="inner" v-model:open="isOpen" :disabled="disabled">
    <SelectTrigger
      :id="id"
      class="field flex items-center gap-2 text-left disabled:opacity-60"
      :class="size === 'sm' ? 'h-6 text-sm' : ''"
      :aria-label="label"
    >
      <span class="min-w-0 flex-1 truncate">{{ chosen?.label ?? '' }}</span>
      <span v-if="chosen?.hint" class="max-w-2/3 truncate text-sm text-ink-faint">{{ chosen.hint }}</span>
      <ChevronDown class="size-3.5 shrink-0 text-ink-faint" aria-hidden="true" />
    </SelectTrigger>
    <SelectPortal>
      <!-- No SelectViewport: it writes a style element, which our content security policy blocks. -->
      <SelectContent
        position="popper"
        :side-offset="4"
        :collision-padding="8"
        class="popup max-h-[min(320px,calc(var(--reka-select-content-available-height)/var(--scale)))] min-w-[calc(var(--reka-select-trigger-width)/var(--scale))] animate-[pop-in_100ms] overflow-y-auto"
      >
        <SelectItem
          v-for="option in built"
          :key="option.value"
          class="popup-item"
          :value="option.value === '' ? EMPTY : option.value"
          :disabled="option.disabled ?? false"
        >
          <span class="flex size-3.5 shrink-0 items-center justify-center">
            <SelectItemIndicator><Check class="size-3.5" aria-hidden="true" /></SelectItemIndicator>
          </span>
          <SelectItemText class="flex-1">{{ option.label }}</SelectItemText>
          <span v-if="option.hint" class="ml-4 truncate text-sm text-ink-faint">{{ option.hint }}</span>
        </SelectItem>
      </SelectContent>
    </SelectPortal>
  </SelectRoot>
</template>
