<script setup lang="ts">
import { ArrowDownToLine, Eraser, Pause, Play } from '@lucide/vue';
import { budgets, type WatchInfo } from '@shared/contract/watch';
import { computed, useTemplateRef } from 'vue';
import { t } from '../../i18n/text';
import UiBadge from '../../ui/UiBadge.vue';
import UiButton from '../../ui/buttons/UiButton.vue';
import UiIconButton from '../../ui/buttons/UiIconButton.vue';
import UiToggle from '../../ui/buttons/UiToggle.vue';
import UiListCount from '../../ui/list/UiListCount.vue';
import { formatNumber, formatBytes } from '../../words/format';
import { droppedText } from './files/dropped';
import FilterBar from './filter/FilterBar.vue';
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
      <UiButton
        :data-hint="t(watch.paused ? 'watch.resumeHint' : 'watch.pauseHint')"
        size="sm"
        :icon="watch.paused ? Play : Pause"
        @click="emit('pause')"
      >
        {{ t(watch.paused ? 'watch.resume' : 'watch.pause') }}
      </UiButton>
      <UiIconButton :icon="Eraser" size="sm" :label="t('watch.clear')" @click="emit('clear')" />
      <UiToggle
        v-model="follows"
        :icon="ArrowDownToLine"
        :label="t('watch.follow')"
        :hint="t('watch.followHint')"
      />
      <FilterBar ref="filterBar" />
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
