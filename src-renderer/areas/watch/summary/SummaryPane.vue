<script setup lang="ts">
import type { WatchInfo } from '@shared/contract/watch';
import { computed } from 'vue';
import { t } from '../../../i18n/text';
import { engine } from '../../../rpc/engine';
import { useLiveOf } from '../../../rpc/live';
import UiFailure from '../../../ui/UiFailure.vue';
import { formatNumber } from '../../../words/format';
import { useWatchFilter } from '../filter/filter';
import UiSidePane from '../../../ui/UiSidePane.vue';
import BusiestKeys from './BusiestKeys.vue';
import RateChart from './RateChart.vue';

/** How much a watch has received, how fast, and which keys of its filtered log change most. */
const { watch } = defineProps<{ watch: WatchInfo }>();
const filter = useWatchFilter();
const { state, error } = useLiveOf(
  () => ({ watch: watch.id, filter: filter.applied }),
  (input, signal) => engine.watch.summary(input, { signal }),
);
const counts = computed(() => [
  { name: t('watch.summary.received'), count: watch.received },
  { name: t('watch.changeKinds.put'), count: watch.received - watch.deletions },
  { name: t('watch.changeKinds.deleted'), count: watch.deletions },
]);
</script>

<template>
  <UiSidePane :title="t('watch.summary.title')">
    <dl class="grid grid-cols-3 gap-2 px-3 pt-3">
      <div v-for="{ name, count } in counts" :key="name">
        <dt class="text-xs text-ink-muted">{{ name }}</dt>
        <dd class="text-lg font-medium tabular-nums">{{ formatNumber(count) }}</dd>
      </div>
    </dl>
    <UiFailure v-if="error !== null" class="m-3" :error="error" />
    <template v-else-if="state">
      <RateChart class="border-b border-line p-3" :rates="state.rates" />
      <div class="flex justify-between px-3 py-2 text-xs">
        <h3 class="font-medium">{{ t('watch.summary.busiest') }}</h3>
        <p class="text-ink-muted">
          {{ t('watch.summary.keys', { n: formatNumber(state.keys) }, state.keys) }}
        </p>
      </div>
      <BusiestKeys v-if="state.keys > 0" class="flex-1" :rows="state.busiest" />
    </template>
    <p v-else class="p-3 text-ink-muted">{{ t('watch.details.loading') }}</p>
  </UiSidePane>
</template>
