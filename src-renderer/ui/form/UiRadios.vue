<script setup lang="ts">
import { RadioGroupIndicator, RadioGroupItem, RadioGroupRoot } from 'reka-ui';
import { useId } from 'vue';

/** A choice whose options each need a sentence: a vertical radio group. */
const { options, label } = defineProps<{
  options: readonly { value: string; label: string; hint: string }[];
  label: string;
}>();
const model = defineModel<string>({ required: true });
const id = useId();
</script>

<template>
  <RadioGroupRoot v-model="model" :aria-label="label" class="flex flex-col gap-2">
    <p class="font-medium" aria-hidden="true">{{ label }}</p>
    <div v-for="option in options" :key="option.value" class="flex items-start gap-2">
      <!-- Reka reads the label only once. -->
      <RadioGroupItem
        :id="`${id}-${option.value}`"
        :key="option.label"
        :value="option.value"
        :aria-describedby="`${id}-${option.value}-hint`"
        class="mt-0.5 flex size-4 shrink-0 items-center justify-center rounded-full border border-stroke bg-canvas disabled:opacity-50 data-[state=checked]:border-accent"
      >
        <RadioGroupIndicator class="size-2 rounded-full bg-accent" />
      </RadioGroupItem>
      <div class="min-w-0">
        <label :for="`${id}-${option.value}`">{{ option.label }}</label>
        <p :id="`${id}-${option.value}-hint`" class="text-xs text-ink-faint">{{ option.hint }}</p>
      </div>
    </div>
  </RadioGroupRoot>
</template>
