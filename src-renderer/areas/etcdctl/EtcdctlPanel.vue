<script setup lang="ts">
import { FunnelX, SquareChevronRight } from '@lucide/vue';
import type { CommandQuery, CommandRow } from '@shared/contract/etcdctl';
import { computed, ref, useTemplateRef, watch } from 'vue';
import { t } from '../../i18n/text';
import { engine } from '../../rpc/engine';
import { useList } from '../../rpc/list';
import UiButton from '../../ui/buttons/UiButton.vue';
import UiEmpty from '../../ui/UiEmpty.vue';
import UiFailure from '../../ui/UiFailure.vue';
import ListView from '../../lists/ListView.vue';
import { useConnection } from '../../connection/current';
import { commandCell, useCommandColumns } from './columns';
import EtcdctlLine from './EtcdctlLine.vue';
import EtcdctlToolbar from './EtcdctlToolbar.vue';
import { useCommandFilter } from './filter';
import { useCommand } from './use-command';

/** What was done in the windows, each as the etcdctl command that does the same. */
const connection = useConnection();
const filter = useCommandFilter();
const { copy, disabledReason, movedNote, typeInTerminal } = useCommand();

const query = computed<CommandQuery>(() => ({
  connection: filter.allConnections ? null : connection.ref,
  area: filter.area,
  search: filter.search,
}));
const list = useList<CommandQuery, CommandRow>(
  engine.etcdctl,
  () => query.value,
  () => filter.follow,
);
const { length, dropped, version, error } = list;
const active = ref<number | null>(null);
// With another filter, its index belongs to another command.
watch(query, () => (active.value = null));
const columns = useCommandColumns();
const toolbar = useTemplateRef<{ readonly focusSearch: () => void }>('toolbar');

/** A row that is acted on is visible, so it is loaded. */
function typeRow(index: number): void {
  const row = list.peek(index);
  if (row) void typeInTerminal(row);
}
</script>

<template>
  <div class="flex h-full min-h-0 flex-col">
    <EtcdctlToolbar ref="toolbar" :length="version > 0 ? length : null" :dropped="dropped" />
    <div v-if="error !== null" class="p-3"><UiFailure :error="error" /></div>
    <div class="min-h-0 flex-1">
      <ListView
        v-if="length > 0"
        v-model:active="active"
        v-model:follow="filter.follow"
        :list="list"
        :row-height="24"
        role="grid"
        :label="t('etcdctl.list')"
        :columns="columns"
        :cell-of="commandCell"
        :copy-row="copy"
        @choose="typeRow"
        @type="toolbar?.focusSearch()"
      >
        <template #row="{ row, columns: shown, active: isActive }">
          <EtcdctlLine
            :row="row"
            :columns="shown"
            :active="isActive"
            :disabled-reason="row ? disabledReason(row) : null"
            :moved-note="row ? movedNote(row) : null"
            @copy="row && copy(row)"
            @run="row && typeInTerminal(row)"
          />
        </template>
      </ListView>
      <UiEmpty
        v-else-if="filter.narrows"
        :icon="FunnelX"
        :title="t('etcdctl.empty.noMatch')"
        :text="t('etcdctl.empty.noMatchText')"
      >
        <template #actions>
          <UiButton @click="filter.clear()">{{ t('etcdctl.empty.clear') }}</UiButton>
        </template>
      </UiEmpty>
      <UiEmpty
        v-else-if="version > 0"
        :icon="SquareChevronRight"
        :title="t('etcdctl.empty.title')"
        :text="t('etcdctl.empty.text')"
      />
    </div>
  </div>
</template>
