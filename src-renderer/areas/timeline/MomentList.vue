<script setup lang="ts">
import { isoOf } from '@shared/micros';
import { computed, useTemplateRef, watch } from 'vue';
import { t } from '../../i18n/text';
import ListView from '../../lists/ListView.vue';
import { copyAnnounced } from '../../words/announce';
import { formatDateTime, shortened } from '../../words/format';
import { momentCell, useMomentColumns } from './columns';
import type { TimelineState } from './use-timeline';

/** Everything in the lanes as a list, and the log line of the chosen moment. */
const { timeline, name } = defineProps<{ timeline: TimelineState; name: string }>();
const { list, follows, active, select } = timeline;
const columns = useMomentColumns();

const rows = useTemplateRef<{ readonly reveal: (index: number) => void }>('rows');
// The list knows its height only after its first frame.
watch([active, rows], () =>
  requestAnimationFrame(() => setTimeout(() => active.value !== null && rows.value?.reveal(active.value))),
);
const chosen = computed(() => (active.value === null ? undefined : list.peek(active.value)));
</script>

<template>
  <div class="flex h-full min-h-0 flex-col">
    <ListView
      ref="rows"
      class="flex-1"
      :follow="follows"
      :active="active"
      :list="list"
      :label="t('timeline.label', { cluster: name })"
      :columns="columns"
      :cell-of="momentCell"
      :copy-row="(row) => copyAnnounced(row.line ?? momentCell(row, 'what').text, t('ui.copied'))"
      @update:follow="(on) => (follows &&= on)"
      @update:active="(index) => index !== null && index !== active && select(index)"
    >
      <template #row="{ row, columns: wanted }">
        <div v-if="row" class="list-row h-full text-sm">
          <span
            v-for="column in wanted"
            :key="column"
            class="cell"
            :title="column === 'time' ? formatDateTime(isoOf(row.at)) : undefined"
            :class="{
              'font-mono text-xs text-ink-faint': column === 'time' || column === 'line',
              'text-right text-xs text-ink-muted': column === 'after',
              'font-mono text-xs text-ink-muted': column === 'node',
            }"
            >{{ shortened(momentCell(row, column).text, 300) }}</span
          >
        </div>
      </template>
    </ListView>
    <p class="h-9 shrink-0 overflow-hidden border-t border-line px-3 py-0.5 font-mono text-xs text-ink-muted">
      {{ chosen ? shortened(chosen.line ?? t('timeline.noLine'), 2000) : t('timeline.chooseEvent') }}
    </p>
  </div>
</template>
