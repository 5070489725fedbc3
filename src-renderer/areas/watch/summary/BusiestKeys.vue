<script setup lang="ts">
import { Funnel } from '@lucide/vue';
import { toText } from '@shared/bytes';
import type { WatchSummary } from '@shared/contract/watch';
import { t } from '../../../i18n/text';
import { useColumns } from '../../../lists/columns';
import type { CopiedCell } from '../../../lists/copies';
import { useHeldList } from '../../../lists/held-list';
import { useFollowedRow } from '../../../lists/followed-row';
import ListView from '../../../lists/ListView.vue';
import type { MenuItem } from '../../../ui/overlays/menu';
import { copyWholeKey } from '../../../values/copy';
import KeyText from '../../../values/KeyText.vue';
import { copyAnnounced } from '../../../words/announce';
import { formatNumber } from '../../../words/format';
import { useWatchFilter } from '../filter/filter';

type Row = WatchSummary['busiest'][number];

/** The keys with the most changes. Choosing one filters the log to it. */
const { rows } = defineProps<{ rows: readonly Row[] }>();
const filter = useWatchFilter();

const columns = useColumns<keyof Row>(
  'watch-keys',
  () => [
    { id: 'key', title: t('watch.column.key'), width: 110, grows: 1, names: true, sorts: true },
    { id: 'changes', title: t('watch.summary.changes'), width: 72, figures: true, sorts: true },
    { id: 'deletions', title: t('watch.change.deleted'), width: 60, extra: true, figures: true, sorts: true },
  ],
  { by: 'changes', descending: true },
);
const keyText = ({ key }: Row) => toText(key.bytes) + (key.size > key.bytes.length ? '…' : '');
function cellOf(row: Row, column: keyof Row): CopiedCell {
  return column === 'key' ? { text: keyText(row) } : { text: formatNumber(row[column]), value: row[column] };
}
const list = useHeldList(() => rows, columns, cellOf);
const active = useFollowedRow(list, keyText);

function show(row: Row | undefined): void {
  if (row) filter.showKey(row.key);
}
const menuOf = (row: Row): MenuItem[] => [
  { kind: 'item', id: 'show', label: t('watch.summary.show'), icon: Funnel, run: () => show(row) },
];
function copy(row: Row): Promise<void> {
  return row.key.size === row.key.bytes.length
    ? copyWholeKey(row.key.bytes)
    : copyAnnounced(keyText(row), t('watch.details.keyCopiedInPart'));
}
</script>

<template>
  <ListView
    v-model:active="active"
    :list="list"
    :label="t('watch.summary.busiest')"
    :columns="columns"
    :cell-of="cellOf"
    :copy-row="copy"
    :menu-of="menuOf"
    @choose="(index) => show(list.peek(index))"
  >
    <template #row="{ row, columns: shown }">
      <div v-if="row" class="list-row h-full font-mono text-xs">
        <template v-for="column in shown" :key="column">
          <span v-if="column === 'key'" class="cell" :data-hint="keyText(row)"
            ><KeyText :text="keyText(row)" one-line
          /></span>
          <span v-else class="cell text-right text-ink-muted">{{ formatNumber(row[column]) }}</span>
        </template>
      </div>
    </template>
  </ListView>
</template>
