<script setup lang="ts">
import { budgets, type WatchInfo } from '@shared/contract/watch';
import { computed, useTemplateRef } from 'vue';
import { t } from '../../i18n/text';
import LogButtons from '../../lists/log/LogButtons.vue';
import UiBadge from '../../ui/UiBadge.vue';
import UiListCount from '../../ui/list/UiListCount.vue';
import { formatNumber, formatBytes } from '../../words/format';
import { droppedText } from './files/dropped';
import WatchFilter from './filter/WatchFilter.vue';
import { useWatches } from './watches';
import WatchState from './WatchState.vue';

/** The state of the watch, the actions on it, and the filter of its log. */
const { watch, length, stale } = defineProps<{ watch: WatchInfo; length: number | null; stale: boolean }>();
const emit = defineEmits<{ pause: []; clear: [] }>();
const watches = useWatches();
const follows = computed({
  get: () => watches.follows(watch.id),
  set: (on) => watches.follow(watch.id, on),
});
const filterBar = useTemplateRef<{ readonly focusSearch: () => void }>('filterBar');
defineExpose({ focusSearch: () => filterBar.value?.focusSearch() });

const dropped = computed(() => droppedText(watch));
const droppedHint = computed(() => {
  const { events, bytes } = budgets[watch.options.budget];
  return t('watch.droppedHint', {
    n: formatNumber(events),
    size: formatBytes(bytes),
    all: formatBytes(budgets.large.bytes),
  });
});
</script>

<template>
  <div role="toolbar" :aria-label="t('watch.toolbar')" class="border-b border-line px-3 py-1">
    <div class="flex min-h-7 flex-wrap items-center gap-x-2 gap-y-1">
      <WatchState :watch="watch" :stale="watches.stale" @retry="watches.retry(watch.id)" />
      <LogButtons
        v-model:follows="follows"
        :paused="watch.paused"
        :pause-hint="t(watch.paused ? 'watch.resumeHint' : 'watch.pauseHint')"
        :follow-hint="t('watch.followHint')"
        @pause="emit('pause')"
        @clear="emit('clear')"
      />
      <WatchFilter ref="filterBar" />
      <UiBadge v-if="stale" tone="warn">{{ t('watch.state.stale') }}</UiBadge>
      <UiListCount
        class="ml-auto"
        :count="length === null ? '' : t('watch.events', { n: formatNumber(length) }, length)"
        :dropped="dropped"
        :hint="droppedHint"
      />
    </div>
  </div>
</template>
