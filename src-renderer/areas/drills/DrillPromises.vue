<script setup lang="ts">
import { type DrillReport, promises } from '@shared/contract/drills';
import { computed } from 'vue';
import { t } from '../../i18n/text';
import { formatNumber } from '../../words/format';
import { outcomeLooks } from './outcome-looks';

/** What became of each promise, in the size of the text around it. */
const { report } = defineProps<{ report: DrillReport }>();
const lines = computed(() =>
  promises.map((name) => {
    const { outcome, checked, wrong } = report.promises[name];
    const figures = { checked: formatNumber(checked), wrong: formatNumber(wrong) };
    return { name, ...outcomeLooks[outcome], result: t(`drills.outcome.${outcome}`, figures) };
  }),
);
</script>

<template>
  <ul class="grid gap-x-[1.5em] gap-y-[0.25em]" :aria-label="t('drills.promises')">
    <li v-for="{ name, icon, tone, result } in lines" :key="name" class="flex items-center gap-[0.4em]">
      <component :is="icon" class="size-[1.15em] shrink-0" :class="tone" aria-hidden="true" />
      <span
        >{{ t(`drills.promise.${name}`) }}
        <span class="whitespace-nowrap text-ink-muted">{{ result }}</span></span
      >
    </li>
  </ul>
</template>
