<script setup lang="ts">
import { computed } from 'vue';
import { t } from '../../../i18n/text';
import { formatNumber } from '../../../words/format';

/** Changes in each second as a bar, the latest at the right. */
const { rates } = defineProps<{ rates: readonly number[] }>();

const HEIGHT = 64;
const peak = computed(() => Math.max(0, ...rates));
/** A second with any change has a bar that can be seen. */
const bars = computed(() =>
  rates
    .map((rate, at) =>
      rate === 0 ? '' : `M${at} ${HEIGHT}v-${Math.max(1, (rate / peak.value) * HEIGHT)}h1V${HEIGHT}z`,
    )
    .join(''),
);
const figures = computed(() => ({
  now: formatNumber(rates.at(-1) ?? 0),
  peak: formatNumber(peak.value),
  seconds: rates.length,
}));
</script>

<template>
  <div class="flex flex-col gap-1 text-xs text-ink-muted">
    <p class="flex justify-between">
      <span class="font-medium text-ink">{{ t('watch.summary.rate') }}</span>
      <span class="tabular-nums">{{ t('watch.summary.figures', figures) }}</span>
    </p>
    <svg
      class="h-16 w-full rounded-sm bg-sunken pt-1 text-accent"
      :viewBox="`0 0 ${rates.length} ${HEIGHT}`"
      preserveAspectRatio="none"
      role="img"
      :aria-label="t('watch.summary.chart', figures)"
    >
      <path :d="bars" fill="currentColor" />
    </svg>
    <p class="flex justify-between" aria-hidden="true">
      <span>{{ t('watch.summary.ago', figures) }}</span><span>{{ t('watch.summary.now') }}</span>
    </p>
  </div>
</template>
