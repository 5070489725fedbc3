<script setup lang="ts">
import { METRICS_TIMES } from '@shared/contract/metrics';
import { computed, onScopeDispose, ref } from 'vue';
import { useConnection } from '../../connection/current';
import { t } from '../../i18n/text';
import { engine } from '../../rpc/engine';
import { useLiveOf } from '../../rpc/live';
import UiSegmented from '../../ui/form/UiSegmented.vue';
import UiFailure from '../../ui/UiFailure.vue';
import { formatMs } from '../../words/format';
import ChartCard from './ChartCard.vue';
import { linesOf } from './lines';
import MarkList from './MarkList.vue';
import MissingMetrics from './MissingMetrics.vue';

/** The charts of the current connection. */
const current = useConnection();

// Nobody looks at a window that is minimised.
const isHidden = ref(document.hidden);
const onVisibility = () => (isHidden.value = document.hidden);
document.addEventListener('visibilitychange', onVisibility);
onScopeDispose(() => document.removeEventListener('visibilitychange', onVisibility));

const { state, error } = useLiveOf(
  () => (isHidden.value ? null : current.ref),
  (connection, signal) => engine.metrics.watch({ connection }, { signal }),
);
const failure = computed(() => error.value ?? state.value?.failure);
const members = computed(() => state.value?.members.map(linesOf) ?? []);
const hasFigures = computed(() =>
  members.value.some((member) => member.valuesOf('size').some((value) => value !== null)),
);

const ranges = computed(() =>
  [5, 15, 60].map((count) => ({ value: String(count), label: t('metrics.minutes', { count }) })),
);
const minutes = ref('5');
const spanMs = computed(() => Number(minutes.value) * 60_000);
const marks = computed(() => {
  const from = (state.value?.times.at(-1) ?? 0) - spanMs.value;
  return state.value?.marks.filter(({ at }) => at >= from) ?? [];
});
const pace = computed(() =>
  t('metrics.pace', {
    every: formatMs(METRICS_TIMES.shown),
    span: t('metrics.minutes', { count: METRICS_TIMES.verdict / 60_000 }),
  }),
);
</script>

<template>
  <div class="flex flex-col gap-3 p-4">
    <UiFailure v-if="failure" :error="failure" />
    <p v-else-if="members.length === 0" role="status" class="text-ink-muted">{{ t('metrics.reading') }}</p>
    <MissingMetrics v-else-if="state" :members="state.members" />
    <template v-if="state && hasFigures">
      <div class="flex flex-wrap items-center justify-between gap-2">
        <p class="text-sm text-ink-muted">{{ pace }}</p>
        <UiSegmented v-model="minutes" :options="ranges" :label="t('metrics.range')" />
      </div>
      <div class="grid grid-cols-[repeat(auto-fill,minmax(min(100%,max(300px,30%)),1fr))] gap-3">
        <ChartCard
          v-for="{ chart, verdict } in state.verdicts"
          :key="chart"
          :name="chart"
          :verdict="verdict"
          :state="state"
          :members="members"
          :span-ms="spanMs"
        />
      </div>
      <MarkList :marks="marks" />
    </template>
  </div>
</template>
