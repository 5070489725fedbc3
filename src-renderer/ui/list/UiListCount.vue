<script setup lang="ts">
/** How many rows a list has, and how many were dropped and why. */
const {
  count,
  dropped = null,
  hint,
} = defineProps<{
  count: string;
  /** null when none were dropped. */
  dropped?: string | null | undefined;
  hint: string;
}>();
</script>

<template>
  <p class="shrink-0 text-xs text-ink-muted">
    {{ count }}
    <span
      v-if="dropped !== null"
      :data-hint="hint"
      tabindex="0"
      role="note"
      class="rounded-sm text-ink-faint"
      :aria-description="hint"
    >
      · {{ dropped }}</span
    >
  </p>
</template>
