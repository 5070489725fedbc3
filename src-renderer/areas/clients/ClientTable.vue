<script setup lang="ts">
import type { Client } from '@shared/contract/clients';
import { computed, useTemplateRef } from 'vue';
import type { Actions } from '../../actions/use-actions';
import { t } from '../../i18n/text';
import { useHeldList } from '../../lists/held-list';
import ListView from '../../lists/ListView.vue';
import UiBadge from '../../ui/UiBadge.vue';
import { copyAnnounced } from '../../words/announce';
import { formatNumber } from '../../words/format';
import { processText, stateOf } from './state/client-text';
import { clientCell, useClientColumns } from './columns';
import { useClientsView } from './state/store';

/** The programs that are connected, and a few that were. */
const { clients, moreEnded, actions } = defineProps<{
  clients: readonly Client[];
  /** How many clients that have ended are not listed. */
  moreEnded: number;
  actions: Actions<Client>;
}>();
const view = useClientsView();
const columns = useClientColumns();
const list = useHeldList(() => clients, columns, clientCell);
const lines = useTemplateRef<{ readonly focus: () => void }>('lines');
defineExpose({ focus: () => lines.value?.focus() });

/** Px; of the titles, too. */
const ROW_HEIGHT = 24;
/** More rows than these scroll, so that the log keeps its room. */
const MAX_ROWS = 6;
const height = computed(() => `${(Math.min(clients.length, MAX_ROWS) + 1) * ROW_HEIGHT + 6}px`);

const active = computed({
  get: () => {
    const index = clients.findIndex((_, row) => list.peek(row)?.id === view.selected);
    return index < 0 ? null : index;
  },
  set: (index) => (view.selected = index === null ? null : (list.peek(index)?.id ?? null)),
});
</script>

<template>
  <div class="shrink-0 border-b border-line">
    <div :style="{ height }">
      <ListView
        ref="lines"
        v-model:active="active"
        :list="list"
        :label="t('clients.table')"
        :columns="columns"
        :cell-of="clientCell"
        :row-height="ROW_HEIGHT"
        :copy-row="({ process }) => copyAnnounced(processText(process), t('ui.copied'))"
        :menu-of="(client) => actions.menu(client)"
        @keydown.esc="view.selected = null"
      >
        <template #row="{ row, columns: shown }">
          <div
            v-if="row"
            class="list-row h-full text-sm"
            :class="row.endedAt === null ? '' : 'text-ink-muted'"
          >
            <template v-for="id in shown" :key="id">
              <span v-if="id === 'state'" class="cell flex">
                <!-- On a selected row, the badge's tint alone has too little contrast. -->
                <span class="flex rounded-sm bg-surface"
                  ><UiBadge :tone="stateOf(row).tone">{{ stateOf(row).text }}</UiBadge></span
                >
              </span>
              <span
                v-else-if="id === 'process' || id === 'members'"
                class="cell"
                :translate="id === 'members' || row.process ? 'no' : undefined"
                >{{ clientCell(row, id).text }}</span
              >
              <span v-else class="cell text-right tabular-nums">
                <span class="sr-only">{{ t(`clients.column.${id}`) }}</span>
                {{ clientCell(row, id).text }}
              </span>
            </template>
          </div>
        </template>
      </ListView>
    </div>
    <p v-if="moreEnded > 0" class="px-3 pb-1 text-xs text-ink-muted">
      {{ t('clients.moreEnded', { n: formatNumber(moreEnded) }, moreEnded) }}
    </p>
  </div>
</template>
