<script setup lang="ts">
import { ArrowRight, SearchX } from '@lucide/vue';
import { computed, ref, useTemplateRef, watch } from 'vue';
import { isSameConnection, nameOf } from '../../connection/choice';
import { type Connection, useConnection } from '../../connection/current';
import { useRemotes } from '../../connection/remotes';
import { t } from '../../i18n/text';
import { useColumns } from '../../lists/columns';
import { useHeldList } from '../../lists/held-list';
import { useFollowedRow } from '../../lists/followed-row';
import ListView from '../../lists/ListView.vue';
import { useAreas } from '../../navigation/area';
import { showConnection } from '../../navigation/show-connection';
import UiSearchInput from '../../ui/form/UiSearchInput.vue';
import UiMenu from '../../ui/overlays/UiMenu.vue';
import UiButton from '../../ui/buttons/UiButton.vue';
import type { MenuItem } from '../../ui/overlays/menu';
import UiDialog from '../../ui/overlays/UiDialog.vue';
import UiColourMark from '../../ui/UiColourMark.vue';
import UiEmpty from '../../ui/UiEmpty.vue';
import { copyAnnounced } from '../../words/announce';
import { columnsOfConnections, type ConnectionColumn, connectionCell } from './columns';
import { useOverview } from './overview';

/** All clusters of this machine and all connections to others, with the health of each, to search, compare and clear up. */
const open = defineModel<boolean>('open', { required: true });
const connection = useConnection();
const remotes = useRemotes();
const knownOf = useOverview();
const menus = useAreas().flatMap(({ clusterKind, ofSnapshot }) => [
  ...(clusterKind ? [{ kind: clusterKind.kind, of: clusterKind.useMenu() }] : []),
  ...(ofSnapshot ? [{ kind: 'snapshot', of: ofSnapshot.useMenu() }] : []),
]);

const search = ref('');
const found = computed(() => {
  const wanted = search.value.trim().toLowerCase();
  const texts = (each: Connection) => [cellOf(each, 'name').text, cellOf(each, 'endpoints').text];
  return connection.connections.filter((each) => texts(each).join(' ').toLowerCase().includes(wanted));
});
const cellOf = (each: Connection, column: ConnectionColumn) => connectionCell(each, column, knownOf(each));
function classOf(each: Connection, column: ConnectionColumn): string {
  if (column === 'name')
    return `flex items-center gap-2 ${isSameConnection(each.ref, connection.ref) ? 'font-semibold' : ''}`;
  if (column === 'state') return knownOf(each).tone;
  if (column === 'alarms') return 'font-medium text-danger';
  return column === 'size' ? 'text-right text-ink-muted tabular-nums' : 'text-ink-muted';
}
const columns = useColumns('connections', columnsOfConnections);
const list = useHeldList(() => found.value, columns, cellOf);
const active = useFollowedRow(list, (each) => nameOf(each.ref));
watch(search, () => (active.value ??= 0), { immediate: true, flush: 'post' });
/** The row that the buttons are about. */
const chosen = computed(() => (active.value === null ? undefined : list.peek(active.value)) ?? null);
const field = useTemplateRef<{ readonly focus: () => void }>('field');

function choose(each: Connection): void {
  open.value = false;
  showConnection(each.ref);
}
function show(index: number): void {
  const each = list.peek(index);
  if (each) choose(each);
}
const menuOf = (each: Connection): readonly MenuItem[] => [
  {
    kind: 'item',
    id: 'show',
    label: t('shell.connection.show'),
    icon: ArrowRight,
    run: () => choose(each),
  },
  { kind: 'separator' },
  ...(menus.find(({ kind }) => kind === each.kind)?.of(each) ?? []),
];
</script>

<template>
  <UiDialog v-model:open="open" :title="t('shell.connection.list')" size="xl">
    <div class="flex h-[min(420px,60vh)] flex-col gap-2">
      <UiSearchInput
        ref="field"
        v-model="search"
        :label="t('shell.connection.search')"
        :placeholder="t('shell.connection.search')"
      />
      <div class="min-h-0 flex-1 overflow-hidden rounded-md border border-line bg-surface">
        <ListView
          v-if="list.length.value > 0"
          v-model:active="active"
          :list="list"
          :label="t('shell.connection.list')"
          :columns="columns"
          :cell-of="cellOf"
          :copy-row="(each) => copyAnnounced(each.name, t('shell.connection.copied'))"
          :menu-of="menuOf"
          :row-height="24"
          @choose="show"
          @type="field?.focus()"
        >
          <template #row="{ row: each, columns: shown }">
            <div v-if="each" class="list-row h-full text-sm">
              <span v-for="column in shown" :key="column" class="cell" :class="classOf(each, column)">
                <UiColourMark v-if="column === 'name'" :colour="each.colour" />
                <span class="truncate">{{ cellOf(each, column).text }}</span>
              </span>
            </div>
          </template>
        </ListView>
        <UiEmpty
          v-else
          :icon="SearchX"
          :title="t('shell.connection.noMatch')"
          :text="t('shell.connection.noMatchText')"
        />
      </div>
    </div>
    <template #footer>
      <UiButton @click="remotes.asking = { about: 'import' }">{{ t('connections.command.import') }}</UiButton>
      <UiButton :disabled="remotes.connections.length === 0" @click="remotes.asking = { about: 'export' }">
        {{ t('connections.command.exportAll') }}
      </UiButton>
      <span class="flex-1" />
      <template v-if="chosen">
        <UiMenu
          :label="t('shell.connection.actions', { name: chosen.name })"
          :items="menuOf(chosen).slice(2)"
        />
        <UiButton variant="primary" @click="choose(chosen)">{{ t('shell.connection.show') }}</UiButton>
      </template>
    </template>
  </UiDialog>
</template>
