<script setup lang="ts">
import type { LogLine, TimelineSource } from '@shared/contract/timeline';
import { isoOf } from '@shared/micros';
import { ref, useTemplateRef, watch } from 'vue';
import { t } from '../../i18n/text';
import { useColumns } from '../../lists/columns';
import type { CopiedCell } from '../../lists/copies';
import ListView from '../../lists/ListView.vue';
import { engine } from '../../rpc/engine';
import { useList } from '../../rpc/list';
import { copyAnnounced } from '../../words/announce';
import { formatClockMs, shortened } from '../../words/format';
import { useLatest } from './chart/latest';
import type { TimelineState } from './use-timeline';

/** The nodes' logs side by side, a column each, at the time of the cursor. */
const { timeline, nodes } = defineProps<{ timeline: TimelineState; nodes: readonly string[] }>();
const { follows, cursor } = timeline;
const list = useList<TimelineSource, LogLine>(
  engine.timeline.lines,
  () => timeline.source,
  () => follows.value,
);
const columns = useColumns('timelineLogs', () => [
  { id: 'time', title: t('timeline.column.time'), width: 86, names: true },
  ...nodes.map((node, index) => ({ id: String(index), title: node, width: 32, grows: 1 })),
]);

function cellOf({ at, node, text }: LogLine, column: string): CopiedCell {
  if (column === 'time') return { text: formatClockMs(isoOf(at)), value: isoOf(at) };
  return { text: nodes[Number(column)] === node ? text : '' };
}

/** A line of Raft begins with its node's ID and position, which would fill a narrow column. */
const brief = (text: string) =>
  text.slice(0, 300).replace(/^(?:raft\.node: )?[0-9a-f]{12,16} (?:\[.*?\] )?/, '');

const active = ref<number | null>(null);
const rows = useTemplateRef<{ readonly reveal: (index: number) => void }>('rows');
const found = useLatest(
  () => {
    const [view, at] = [list.view.value, cursor.value];
    return view === null || at === null ? null : { view, at, length: list.length.value };
  },
  ({ view, at }) => engine.timeline.lines.find({ view, at }),
);
watch(found, (now) => now && rows.value?.reveal(now.index), { flush: 'post' });
</script>

<template>
  <div class="flex h-full min-h-0 flex-col">
    <ListView
      ref="rows"
      v-model:active="active"
      class="flex-1"
      :follow="follows"
      :list="list"
      :label="t('timeline.logs')"
      :columns="columns"
      :cell-of="cellOf"
      :copy-row="(row) => copyAnnounced(row.text, t('ui.copied'))"
      @update:follow="(on) => (follows &&= on)"
    >
      <template #row="{ row, columns: wanted }">
        <div
          v-if="row"
          class="list-row h-full font-mono text-xs"
          :class="row.level === 'info' || row.level === 'debug' ? 'text-ink-muted' : 'text-warn'"
        >
          <span class="sr-only">{{ row.node }}</span>
          <span v-for="column in wanted" :key="column" class="cell">{{
            brief(cellOf(row, column).text)
          }}</span>
        </div>
      </template>
    </ListView>
    <p class="h-9 shrink-0 overflow-hidden border-t border-line px-3 py-0.5 font-mono text-xs text-ink-muted">
      {{ active === null ? t('timeline.chooseLine') : shortened(list.peek(active)?.text ?? '', 2000) }}
    </p>
  </div>
</template>
