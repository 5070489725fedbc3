<script setup lang="ts">
/**
 * A number field; null when empty. It does not enforce bounds while the user types (the form reports errors):
 * they limit stepping by arrow keys, and assistive technology announces them.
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
const model = defineModel<number | null>({ required: true });

function onInput(event: Event): void {
  if (!(event.target instanceof HTMLInputElement)) return;
  const { value, valueAsNumber } = event.target;
  model.value = value === '' || Number.isNaN(valueAsNumber) ? null : valueAsNumber;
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
      type="number"
      class="min-w-0 flex-1 [appearance:textfield] bg-transparent outline-none [&::-webkit-inner-spin-button]:hidden"
      :value="model ?? ''"
      :min="min"
      :max="max"
      :step="step"
      :placeholder="placeholder"
      :disabled="disabled"
      :aria-label="label"
      :aria-invalid="invalid || undefined"
      :aria-describedby="describedBy"
      @input="onInput"
    />
    <span v-if="suffix" class="shrink-0 text-sm text-ink-faint">{{ suffix }}</span>
  </div>
</template>
