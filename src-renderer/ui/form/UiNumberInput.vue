<script setup lang="ts">
import { ref, watch } from 'vue';
import { numberIn, readNumber, type TypedNumber } from './typed-number';

/**
 * A number field. It does not enforce bounds while the user types (the form reports errors):
 * they limit stepping by arrow keys, and assistive technology announces them. The browser's own number field
 * drops letters, so `1h` would become 1.
 */
const {
  id,
  min,
  max,
  step = 1,
  suffix,
  invalid,
  disabled,
  describedBy,
  placeholder,
  label,
} = defineProps<{
  id?: string | undefined;
  min?: number | undefined;
  max?: number | undefined;
  step?: number | undefined;
  /** The unit, shown after the number. */
  suffix?: string | undefined;
  invalid?: boolean | undefined;
  disabled?: boolean | undefined;
  describedBy?: string | undefined;
  placeholder?: string | undefined;
  /** Accessible name, when no visible label refers to it. */
  label?: string | undefined;
}>();
/** `change`: the user has finished typing, or has stepped. */
const emit = defineEmits<{ change: [] }>();
const model = defineModel<TypedNumber>({ required: true });

const text = ref('');
watch(
  model,
  (value) => {
    if (value !== readNumber(text.value)) text.value = String(value ?? '');
  },
  { immediate: true },
);

function stepBy(amount: number): void {
  if (typeof model.value === 'string') return;
  // Binary fractions do not add up exactly.
  const next = Number(((model.value ?? 0) + amount).toFixed(6));
  model.value = Math.min(Math.max(next, min ?? -Infinity), max ?? Infinity);
  emit('change');
}
</script>

<template>
  <div
    class="field flex items-center gap-2 pr-2"
    :class="disabled ? 'bg-sunken' : ''"
    :data-invalid="invalid || undefined"
  >
    <input
      :id="id"
      v-model="text"
      type="text"
      role="spinbutton"
      inputmode="decimal"
      autocomplete="off"
      spellcheck="false"
      class="min-w-0 flex-1 bg-transparent outline-none"
      :aria-valuenow="numberIn(model) ?? undefined"
      :aria-valuemin="min"
      :aria-valuemax="max"
      :placeholder="placeholder"
      :disabled="disabled"
      :aria-label="label"
      :aria-invalid="invalid || undefined"
      :aria-describedby="describedBy"
      @input="model = readNumber(text)"
      @change="emit('change')"
      @keydown.up.exact.prevent="stepBy(step)"
      @keydown.down.exact.prevent="stepBy(-step)"
    />
    <span v-if="suffix" class="shrink-0 text-sm text-ink-faint">{{ suffix }}</span>
  </div>
</template>
