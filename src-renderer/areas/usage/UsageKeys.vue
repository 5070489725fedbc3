<script setup lang="ts">
import type { KeyUsage, Measure } from '@shared/contract/usage';
import { computed } from 'vue';
import { t } from '../../i18n/text';
import UiBadge from '../../ui/UiBadge.vue';
import { formatNumber } from '../../words/format';
import { figureOf } from './figures';
import UsageLink from './UsageLink.vue';

/** The largest keys of a scan, or those with the most versions. */
const { kind, rows, isEstimate } = defineProps<{
  kind: 'largest' | 'versions';
  rows: readonly KeyUsage[];
  isEstimate: boolean;
}>();

const amount = (measure: Measure) => ({
  title: t(`usage.measure.${measure}`),
  hint: t(`usage.hint.${measure}`),
  text: (row: KeyUsage) => figureOf(row, measure, isEstimate),
});
const count = (name: 'versions' | 'version') => ({
  title: t(`usage.count.${name}`),
  hint: t(`usage.hint.${name}`),
  text: (row: KeyUsage) => (row[name] === 0 ? '' : formatNumber(row[name])),
});
const columns = computed(() =>
  kind === 'largest'
    ? [amount('bytes'), amount('liveBytes'), amount('historyBytes')]
    : [count('versions'), count('version'), amount('historyBytes')],
);
const title = computed(() => t(`usage.keys.${kind}`));
</script>

<template>
  <div class="min-w-0">
    <h4 class="mb-1.5 text-sm font-medium text-ink-muted">{{ title }}</h4>
    <p v-if="rows.length === 0" class="text-sm text-ink-muted">{{ t('usage.keys.none') }}</p>
    <div v-else class="overflow-x-auto overflow-y-hidden rounded-md border border-line bg-surface">
      <table class="data-table -mb-px" :aria-label="title">
        <thead>
          <tr>
            <th scope="col" class="w-full">{{ t('usage.key') }}</th>
            <th
              v-for="column in columns"
              :key="column.title"
              scope="col"
              class="num"
              :data-hint="column.hint"
            >
              {{ column.title }}
            </th>
          </tr>
        </thead>
        <tbody>
          <tr v-for="(row, index) in rows" :key="index">
            <td class="max-w-0 min-w-36">
              <div class="flex items-center gap-2">
                <span class="truncate"><UsageLink :row="row" /></span>
                <UiBadge v-if="row.keys === 0" tone="muted">{{ t('usage.deleted') }}</UiBadge>
              </div>
            </td>
            <td v-for="column in columns" :key="column.title" class="num">{{ column.text(row) }}</td>
          </tr>
        </tbody>
      </table>
    </div>
  </div>
</template>
