<script setup lang="ts">
import type { SearchHit, SearchState } from '@shared/contract/search';
import { ref, useTemplateRef } from 'vue';
import { t } from '../../../i18n/text';
import { useColumns } from '../../../lists/columns';
import ListView from '../../../lists/ListView.vue';
import { engine } from '../../../rpc/engine';
import { useList } from '../../../rpc/list';
import { useKeyActions } from '../actions/key-actions';
import type { KeySubject } from '../view/subject';
import { drawnPartsOf, hitCell, type HitColumn, hitColumns } from './words';

/** The hits of a search, with their matches marked. */
const { search, state } = defineProps<{ search: string; state: SearchState }>();
const emit = defineEmits<{ open: [key: Uint8Array]; reveal: [key: Uint8Array] }>();
const list = useList(engine.keys.search.hits, () => ({ search }));
const columns = useColumns('hits', () => hitColumns(state));
const actions = useKeyActions({ reveal: ({ path }) => emit('reveal', path) });
const view = useTemplateRef<{ readonly focus: () => void }>('view');
const active = ref<number | null>(null);

const subjectOf = ({ key }: SearchHit): KeySubject => ({ kind: 'key', path: key, exists: true });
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
defineExpose({
  focus() {
    active.value ??= 0;
    view.value?.focus();
  },
});
</script>

<template>
  <ListView
    ref="view"
    v-model:active="active"
    :list="list"
    :label="t('search.hits')"
    :columns="columns"
    :cell-of="hitCell"
    :copy-row="(hit) => actions.run('copyKey', subjectOf(hit))"
    :menu-of="(hit) => actions.menu(subjectOf(hit))"
    :row-height="24"
    @choose="open"
  >
    <template #row="{ row: hit, columns: shown }">
      <div v-if="hit" class="list-row h-full text-sm" v-on="{ click: () => emit('open', hit.key) }">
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
