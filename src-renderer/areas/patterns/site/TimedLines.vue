<script setup lang="ts">
import { t } from '../../../i18n/text';
import { clockOf } from './words';

/** What happened, the newest first. `at` is null for a time that is not known; `tone` is a class; a line with an `id` is laid out only once. */
const { lines, label } = defineProps<{
  lines: readonly {
    readonly id?: string;
    readonly at: number | null;
    readonly text: string;
    readonly tone?: string | undefined;
  }[];
  label: string;
}>();
</script>

<template>
  <ol
    class="h-full space-y-1 overflow-y-auto px-3 py-2 text-sm focus-visible:-outline-offset-2"
    tabindex="0"
    :aria-label="label"
  >
    <li v-for="({ id, at, text, tone }, index) in lines" :key="id ?? index" class="flex items-baseline gap-2">
      <span class="w-14 shrink-0 font-mono text-xs text-ink-faint">{{
        at === null ? t('patterns.history.earlier') : clockOf(at)
      }}</span>
      <span class="min-w-0 break-words" :class="tone">{{ text }}</span>
    </li>
    <li v-if="lines.length === 0" class="text-ink-muted">{{ t('patterns.history.empty') }}</li>
  </ol>
</template>
