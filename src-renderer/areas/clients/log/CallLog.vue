<script setup lang="ts">
import { type CallLogRow, type Client, type ClientsState, MAX_CALLS } from '@shared/contract/clients';
import { ref, useTemplateRef, watch } from 'vue';
import { registerCommands } from '../../../actions/commands';
import { usePendingActions } from '../../../actions/pending-actions';
import { t } from '../../../i18n/text';
import ListView from '../../../lists/ListView.vue';
import LogButtons from '../../../lists/log/LogButtons.vue';
import { pauseOnSpace } from '../../../lists/log/pause-key';
import { engine } from '../../../rpc/engine';
import { useList } from '../../../rpc/list';
import UiButton from '../../../ui/buttons/UiButton.vue';
import UiListCount from '../../../ui/list/UiListCount.vue';
import UiBadge from '../../../ui/UiBadge.vue';
import UiFailure from '../../../ui/UiFailure.vue';
import { formatNumber } from '../../../words/format';
import { useClientsView } from '../state/store';
import { useCallActions } from './call-actions';
import CallFilter from './CallFilter.vue';
import CallLine from './CallLine.vue';
import { callCell, useCallColumns } from './columns';

/** The calls of a cluster's clients as they end, filtered in the engine. */
const { cluster, clients, log } = defineProps<{
  cluster: string;
  clients: readonly Client[];
  log: ClientsState['log'];
}>();
const view = useClientsView();
const columns = useCallColumns();
const actions = useCallActions();
const { run } = usePendingActions();
const filter = useTemplateRef<{ readonly focusSearch: () => void }>('filter');

const list = useList(
  engine.clients.log,
  () => ({ cluster, ...view.applied }),
  () => view.follows,
);
const { length, dropped, version, error } = list;

const active = ref<number | null>(null);
// After Clear or with a new filter, the active row's index belongs to another call.
watch([() => view.applied, () => length.value === 0], () => (active.value = null));

/** A chosen call stays in place: following would scroll it away while the user reads it. */
function choose(index: number | null): void {
  if (index !== null && index < length.value - 1) view.follows = false;
  active.value = index;
}

/** Opens the key of a call, or else its lease. */
function open(row: CallLogRow | undefined): void {
  if (row?.kind === 'call' && !actions.run('openKeys', row)) actions.run('openLease', row);
}

const togglePause = () =>
  void run('pause calls', () => engine.clients.pause({ cluster, paused: !log.paused }));
const clear = () => void run('clear calls', () => engine.clients.clear({ cluster }));
const focusSearch = () => filter.value?.focusSearch();
const onSpace = pauseOnSpace(togglePause);

registerCommands(() => {
  const group = t('clients.title');
  return [
    { id: 'clients.pause', group, title: t('clients.command.pause'), run: togglePause },
    { id: 'clients.clear', group, title: t('clients.command.clear'), run: clear },
    { id: 'clients.find', group, title: t('clients.log.search'), shortcut: 'Mod+F', run: focusSearch },
  ];
});
</script>

<template>
  <div class="flex flex-col">
    <div
      role="toolbar"
      :aria-label="t('clients.log.toolbar')"
      class="flex flex-wrap items-center gap-x-2 gap-y-1 border-b border-line px-3 py-1"
    >
      <h2 class="text-sm font-medium">{{ t('clients.column.calls') }}</h2>
      <LogButtons
        v-model:follows="view.follows"
        :paused="log.paused"
        :pause-hint="t(log.paused ? 'clients.log.resumeHint' : 'clients.log.pauseHint')"
        :follow-hint="t('clients.log.followHint')"
        @pause="togglePause"
        @clear="clear"
      />
      <CallFilter ref="filter" :clients="clients" />
      <UiBadge v-if="log.paused" tone="warn">{{
        t('watch.state.paused', { n: formatNumber(log.waiting) })
      }}</UiBadge>
      <UiListCount
        class="ml-auto"
        :count="version === 0 ? '' : t('watch.events', { n: formatNumber(length) }, length)"
        :dropped="dropped > 0 ? t('watch.dropped', { n: formatNumber(dropped) }, dropped) : null"
        :hint="t('clients.log.droppedHint', { n: formatNumber(MAX_CALLS) })"
      />
    </div>
    <UiFailure v-if="error !== null" class="m-3" :error="error" />
    <div v-if="length > 0" class="min-h-0 flex-1 basis-0">
      <ListView
        v-model:follow="view.follows"
        :active="active"
        :list="list"
        :label="t('clients.log.label')"
        :columns="columns"
        :cell-of="callCell"
        :copy-row="(row) => row.kind === 'call' && actions.run('copyKey', row)"
        :menu-of="(row) => (row.kind === 'call' ? actions.menu(row) : [])"
        @update:active="choose"
        @choose="(index) => open(list.peek(index))"
        @type="focusSearch"
        @keydown.space="onSpace"
        @keydown.esc="choose(null)"
      >
        <template #row="{ row, columns: shown }"
          ><CallLine v-if="row" :row="row" :columns="shown"
        /></template>
      </ListView>
    </div>
    <div
      v-else-if="version > 0"
      class="flex flex-1 flex-col items-center justify-center gap-2 p-3 text-center"
    >
      <p class="text-ink-muted">{{ t(view.narrows ? 'clients.log.noMatch' : 'clients.log.empty') }}</p>
      <UiButton v-if="view.narrows" @click="view.clearFilter()">{{ t('watch.empty.clearFilter') }}</UiButton>
    </div>
  </div>
</template>
