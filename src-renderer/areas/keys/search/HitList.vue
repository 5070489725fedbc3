<script setup lang="ts">
import type { SearchHit, SearchState } from '@shared/contract/search';
import { onScopeDispose, ref, useTemplateRef } from 'vue';
import { t } from '../../../i18n/text';
import { useColumns } from '../../../lists/columns';
import ListView from '../../../lists/ListView.vue';
import { engine } from '../../../rpc/engine';
import { useList } from '../../../rpc/list';
import { isSelecting } from '../../../ui/list/row-selection';
import { useKeyActions } from '../actions/key-actions';
import { usePickedRows } from '../selection/picked-rows';
import type { KeySubject } from '../view/subject';
import type { KeysView } from '../view/view';
import { drawnPartsOf, hitCell, type HitColumn, hitColumns } from './words';

/** The hits of a search, with their matches marked. Remounted for each search. */
const { view, search, state } = defineProps<{ view: KeysView; search: string; state: SearchState }>();
const emit = defineEmits<{ open: [key: Uint8Array]; reveal: [key: Uint8Array] }>();
const list = useList(engine.keys.search.hits, () => ({ search }));
const columns = useColumns('hits', () => hitColumns(state));
const actions = useKeyActions({ reveal: ({ path }) => emit('reveal', path) });
const table = useTemplateRef<{ readonly focus: () => void }>('table');
const active = ref<number | null>(null);

const subjectOf = ({ key }: SearchHit): KeySubject => ({ kind: 'key', path: key, exists: true });
const rowOf = (hit: SearchHit) => ({ ...subjectOf(hit), hit });
const pickedRows = usePickedRows(
  {
    length: list.length,
    peek(index) {
      const hit = list.peek(index);
      return hit && rowOf(hit);
    },
    read: async (from, to) => (await list.read(from, to)).map(rowOf),
  },
  { view, active: () => active.value, search },
);
const picked = {
  ...pickedRows,
  read: async (max: number) => (await pickedRows.read(max)).map(({ hit }) => hit),
};
onScopeDispose(picked.clear);

const cellsOf = (hit: SearchHit, shown: readonly HitColumn[]) =>
  shown.map((id) => ({ id, ...drawnPartsOf(hit, id) }));
const looks: Readonly<Record<HitColumn, string>> = {
  key: 'font-mono text-xs text-left',
  value: 'font-mono text-xs text-ink-muted',
  size: 'text-right text-ink-muted',
  revision: 'text-right text-ink-muted',
  lease: 'text-right font-mono text-xs text-ink-muted',
};
function open(index: number): void {
  const hit = list.peek(index);
  if (hit) emit('open', hit.key);
}
function onClick(event: MouseEvent, hit: SearchHit): void {
  if (!isSelecting(event)) emit('open', hit.key);
}
function onKeydown(event: KeyboardEvent): void {
  const hit = active.value === null ? undefined : list.peek(active.value);
  if (!picked.onKeydown(event) && hit) actions.onKeydown(event, subjectOf(hit));
}
defineExpose({
  focus() {
    active.value ??= 0;
    table.value?.focus();
  },
});
</script>

<template>
  <ListView
    ref="table"
    v-model:active="active"
    :list="list"
    :label="t('search.hits')"
    :columns="columns"
    :cell-of="hitCell"
    :copy-row="(hit) => actions.run('copyKey', subjectOf(hit))"
    :menu-of="(hit) => actions.menu(subjectOf(hit))"
    :row-height="24"
    :picked="picked"
    @keydown="onKeydown"
    @choose="open"
  >
    <template #row="{ row: hit, columns: shown }">
      <div
        v-if="hit"
        class="list-row h-full text-sm"
        v-on="{ click: (event: MouseEvent) => onClick(event, hit) }"
      >
        <!-- Keys and revisions differ at their ends, so a long one is cut at its start. -->
        <span
          v-for="{ id, before, match, after } in cellsOf(hit, shown)"
          :key="id"
          class="cell"
          :class="looks[id]"
          :dir="id === 'key' || id === 'revision' ? 'rtl' : undefined"
          ><bdi dir="ltr" class="whitespace-pre"
            >{{ before }}<mark v-if="match" class="rounded-sm bg-accent/25 text-ink">{{ match }}</mark
            >{{ after }}</bdi
          ></span
        >
      </div>
    </template>
  </ListView>
</template>
