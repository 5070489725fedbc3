<script setup lang="ts">
/** A figure of the status bar, explained by its hint. */
const { hint, tone = '' } = defineProps<{ hint: string; tone?: string | undefined }>();
</script>

<template>
  <span
    :data-hint="hint"
    tabindex="0"
    role="note"
    class="flex shrink-0 items-center gap-1 rounded-sm"
    :class="tone"
    :aria-description="hint"
    ><slot
  /></span>
</template>
