<script setup lang="ts">
import type { EventRow, WatchQuery, WatchRow } from '@shared/contract/watch';
import { computed, ref, watchEffect } from 'vue';
import { t } from '../../i18n/text';
import { engine } from '../../rpc/engine';
import { useList } from '../../rpc/list';
import UiVirtualList from '../../ui/list/UiVirtualList.vue';
import { formatNumber } from '../../words/format';
import EventLine from './EventLine.vue';
import { useWatchFilter } from './filter/filter';

/** The changes that a grouped row stands for, to choose one of them. Mounted for each row. */
const { watch, row } = defineProps<{ watch: string; row: EventRow }>();
const emit = defineEmits<{ choose: [seq: number] }>();
const filter = useWatchFilter();

const [ROW_HEIGHT, MAX_ROWS] = [22, 6.5];
const list = useList<WatchQuery, WatchRow>(engine.watch.log, () => ({
  watch,
  ...filter.applied,
  between: { first: row.group?.first ?? row.seq, last: row.seq },
}));
const { length, dropped } = list;
const active = ref<number | null>(0);
watchEffect(() => {
  const chosen = active.value === null ? undefined : list.peek(active.value);
  if (chosen) emit('choose', chosen.seq);
});
const title = computed(() => t('watch.group.title', { revision: formatNumber(row.revision) }));
</script>

<template>
  <div v-if="length > 0" class="shrink-0 border-b border-l border-line bg-surface [--columns:76px_1fr]">
    <h2 class="px-3 py-2 text-sm font-medium">{{ title }}</h2>
    <div :style="{ height: `${Math.min(length, MAX_ROWS) * ROW_HEIGHT}px` }">
      <UiVirtualList
        v-model:active="active"
        :length="length"
        :dropped="dropped"
        :row-height="ROW_HEIGHT"
        :label="title"
      >
        <template #row="{ index }"
          ><EventLine :watch-id="watch" :row="list.row(index)" :columns="['change', 'key']"
        /></template>
      </UiVirtualList>
    </div>
  </div>
</template>
