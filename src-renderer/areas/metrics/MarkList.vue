<script setup lang="ts">
import type { MetricsMark } from '@shared/contract/metrics';
import { t } from '../../i18n/text';
import { formatClock } from '../../words/format';
import { markText } from './words';

/** The charts' vertical lines in words, newest first. */
const { marks } = defineProps<{ marks: readonly MetricsMark[] }>();
const LINES = { election: 'border-leader-line', fault: 'border-dotted border-danger' };
</script>

<template>
  <section :aria-label="t('metrics.marks.title')" class="text-sm">
    <h3 class="font-semibold">{{ t('metrics.marks.title') }}</h3>
    <p v-if="marks.length === 0" class="mt-1 text-ink-muted">{{ t('metrics.marks.none') }}</p>
    <ul v-else class="mt-1">
      <li v-for="(mark, index) in marks.toReversed()" :key="index" class="flex items-center gap-2">
        <span class="h-3 border-l-2" :class="LINES[mark.kind]" />
        <span class="text-ink-muted tabular-nums">{{ formatClock(new Date(mark.at).toISOString()) }}</span>
        <span class="min-w-0 break-words">{{ markText(mark) }}</span>
      </li>
    </ul>
  </section>
</template>
