<script setup lang="ts">
import { FunnelX, ScrollText } from '@lucide/vue';
import type { LogQuery, LogRow } from '@shared/contract/logs';
import { computed, useTemplateRef, watch } from 'vue';
import { runCommand } from '../../actions/commands';
import { t } from '../../i18n/text';
import { engine } from '../../rpc/engine';
import { useList } from '../../rpc/list';
import { useDock } from '../../navigation/dock';
import UiButton from '../../ui/buttons/UiButton.vue';
import UiEmpty from '../../ui/UiEmpty.vue';
import UiFailure from '../../ui/UiFailure.vue';
import ListView from '../../lists/ListView.vue';
import { copyAnnounced } from '../../words/announce';
import { useConnection } from '../../connection/current';
import { logCell, useLogColumns } from './columns';
import { useLogFilter } from './filter';
import LineDetails from './LineDetails.vue';
import LogLine from './LogLine.vue';
import LogToolbar from './LogToolbar.vue';
import { useSelection } from './selection';

/** What the nodes of the current cluster write: filtered and searched in the engine, a window on it here. */
const connection = useConnection();
const filter = useLogFilter();
const { logNode } = useDock();

const cluster = computed(() => connection.cluster);
const nodes = computed(() => cluster.value?.nodes.map(({ name }) => name) ?? []);
/** The requested node, or all nodes if this cluster has none of that name. */
const node = computed({
  get: () => (logNode.value !== null && nodes.value.includes(logNode.value) ? logNode.value : null),
  set: (name) => (logNode.value = name),
});

const query = computed<LogQuery | null>(() =>
  cluster.value === null
    ? null
    : {
        cluster: cluster.value.id,
        nodes: node.value === null ? nodes.value : [node.value],
        minLevel: filter.minLevel,
        search: filter.search,
      },
);
const list = useList<LogQuery, LogRow>(
  engine.logs,
  () => query.value,
  () => filter.follow,
);
const { length, dropped, version, stale, error } = list;
const { active, selected, activate, close } = useSelection(list);
watch(() => cluster.value?.id, close);
// With a new filter, the active row's index belongs to another line.
watch(
  () => JSON.stringify(query.value),
  () => activate(null),
);
const lines = useTemplateRef<{ readonly focus: () => void }>('lines');
const toolbar = useTemplateRef<{ readonly focusSearch: () => void }>('toolbar');
const columns = useLogColumns(() => node.value === null);

/** A chosen line stays in place: following would scroll it away while the user reads it. */
function choose(index: number | null): void {
  if (index !== null && index < length.value - 1) filter.follow = false;
  activate(index);
}

/** The focus returns to where the user chose the line. */
function closeDetails(): void {
  close();
  lines.value?.focus();
}
</script>

<template>
  <UiEmpty
    v-if="connection.kind === 'remote'"
    :icon="ScrollText"
    :title="t('logs.empty.remote')"
    :text="t('logs.empty.remoteText')"
  />
  <UiEmpty
    v-else-if="cluster === null && connection.ready"
    :icon="ScrollText"
    :title="t('logs.empty.noCluster')"
    :text="t('logs.empty.noClusterText')"
  >
    <template #actions>
      <UiButton @click="runCommand('local.new')">{{ t('logs.empty.create') }}</UiButton>
    </template>
  </UiEmpty>
  <div v-else-if="cluster" class="flex h-full min-h-0 flex-col">
    <LogToolbar
      ref="toolbar"
      v-model:node="node"
      :nodes="nodes"
      :length="version > 0 ? length : null"
      :dropped="dropped"
      :stale="stale && version > 0"
    />
    <div v-if="error !== null" class="p-3"><UiFailure :error="error" /></div>
    <div class="flex min-h-0 flex-1">
      <div class="min-w-0 flex-1">
        <ListView
          v-if="length > 0"
          ref="lines"
          v-model:follow="filter.follow"
          :active="active"
          :list="list"
          :label="node === null ? t('logs.listAll') : t('logs.list', { node })"
          :columns="columns"
          :cell-of="logCell"
          :copy-row="(row) => copyAnnounced(logCell(row, 'message').text, t('ui.copied'))"
          @update:active="choose"
          @type="toolbar?.focusSearch()"
          @keydown.esc="close"
        >
          <template #row="{ row, columns: shown }">
            <LogLine :row="row" :columns="shown" :search="filter.search" />
          </template>
        </ListView>
        <UiEmpty
          v-else-if="version > 0 && filter.narrows"
          :icon="FunnelX"
          :title="t('logs.empty.noMatch')"
          :text="t('logs.empty.noMatchText')"
        >
          <template #actions>
            <UiButton @click="filter.clear()">{{ t('logs.empty.clear') }}</UiButton>
          </template>
        </UiEmpty>
        <UiEmpty
          v-else-if="version > 0"
          :icon="ScrollText"
          :title="t('logs.empty.nothing')"
          :text="t('logs.empty.nothingText')"
        />
      </div>
      <LineDetails v-if="selected" class="w-2/5 min-w-80" :row="selected" @close="closeDetails" />
    </div>
  </div>
</template>
