<script setup lang="ts">
import type { DrillNote } from '@shared/contract/drills';
import DrillNotes from './DrillNotes.vue';

/** The steps of a drill, with what each has found. `current` is the index of the one under way. */
const { steps, current } = defineProps<{
  steps: readonly { readonly title: string; readonly say: string; readonly notes?: readonly DrillNote[] }[];
  current?: number | undefined;
}>();
</script>

<template>
  <ol class="flex flex-col gap-4">
    <li
      v-for="({ title, say, notes = [] }, index) in steps"
      :key="index"
      class="flex gap-3"
      :aria-current="index === current ? 'step' : undefined"
    >
      <span
        class="flex size-6 shrink-0 items-center justify-center rounded-full text-sm font-semibold"
        :class="index === current ? 'bg-accent text-on-accent' : 'bg-hover text-ink-muted'"
        >{{ index + 1 }}</span
      >
      <div class="min-w-0 break-words">
        <h3 class="text-lg font-medium">{{ title }}</h3>
        <p class="text-ink-muted">{{ say }}</p>
        <DrillNotes :notes="notes" />
      </div>
    </li>
  </ol>
</template>
