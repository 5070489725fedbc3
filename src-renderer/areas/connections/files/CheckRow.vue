<script setup lang="ts">
import CheckMark from '../../../changes/CheckMark.vue';

/** A connection in a list that the user chooses from. Slots: default (its details), `end`. */
const { name, checked } = defineProps<{
  name: string;
  /** null when it cannot be chosen. */
  checked: boolean | 'mixed' | null;
}>();
const emit = defineEmits<{ toggle: [] }>();
</script>

<template>
  <li class="flex items-start gap-2 px-3 py-2">
    <div class="min-w-0 flex-1">
      <button
        type="button"
        role="checkbox"
        class="flex max-w-full items-center gap-2.5 text-left font-medium disabled:text-ink-muted"
        :aria-checked="checked ?? false"
        :disabled="checked === null"
        @click="emit('toggle')"
      >
        <CheckMark :class="checked === null && 'opacity-40'" :state="checked ?? false" />
        <span class="truncate">{{ name }}</span>
      </button>
      <div class="pl-6 text-sm wrap-anywhere text-ink-muted"><slot /></div>
    </div>
    <slot name="end" />
  </li>
</template>
