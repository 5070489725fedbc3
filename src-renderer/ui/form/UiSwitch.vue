<script setup lang="ts">
import { SwitchRoot, SwitchThumb } from 'reka-ui';
import { useId } from 'vue';

/** A switch that takes effect at once. */
const { label, hint, disabled } = defineProps<{
  label: string;
  hint?: string | undefined;
  disabled?: boolean | undefined;
}>();
const model = defineModel<boolean>({ required: true });
const id = useId();
</script>

<template>
  <div class="flex items-start gap-2.5">
    <SwitchRoot
      :id="id"
      v-model="model"
      :disabled="disabled"
      :aria-label="label"
      :aria-describedby="hint ? `${id}-hint` : undefined"
      class="mt-0.5 flex h-4 w-7 shrink-0 items-center rounded-full border border-transparent bg-stroke transition-colors duration-100 disabled:opacity-50 data-[state=checked]:bg-accent"
    >
      <SwitchThumb
        class="size-3 translate-x-px rounded-full bg-surface transition-transform duration-100 data-[state=checked]:translate-x-[13px]"
      />
    </SwitchRoot>
    <div class="min-w-0">
      <label :for="id">{{ label }}</label>
      <p v-if="hint" :id="`${id}-hint`" class="text-xs text-ink-faint">{{ hint }}</p>
    </div>
  </div>
</template>
