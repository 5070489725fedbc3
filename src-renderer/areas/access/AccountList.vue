<script setup lang="ts">
import { SearchX, UsersRound } from '@lucide/vue';
import type { Accounts } from '@shared/contract/access';
import { computed } from 'vue';
import type { Actions } from '../../actions/use-actions';
import { t } from '../../i18n/text';
import { useColumns } from '../../lists/columns';
import type { CopiedCell } from '../../lists/copies';
import { useHeldList } from '../../lists/held-list';
import ListView from '../../lists/ListView.vue';
import type { Column } from '../../ui/list/columns';
import UiBadge from '../../ui/UiBadge.vue';
import UiEmpty from '../../ui/UiEmpty.vue';
import { copyAnnounced } from '../../words/announce';
import { formatNumber } from '../../words/format';
import { type AccountKind, useAccessChoice } from './accounts/choice';
import { type AccountRow, rowsOf } from './accounts/rows';

/** The users or the roles whose row contains the search. */
const { kind, accounts, search, actions } = defineProps<{
  kind: AccountKind;
  accounts: Accounts;
  search: string;
  actions: Actions<string>;
}>();
const emit = defineEmits<{ type: [] }>();
const choice = useAccessChoice();

type ColumnId = keyof AccountRow;
const all = computed((): Column<ColumnId>[] => [
  { id: 'name', title: t('access.name'), width: 140, grows: 1, names: true, sorts: true },
  { id: 'has', title: t(`access.${kind}.has`), width: 140, grows: 2, sorts: true },
  ...(kind === 'role'
    ? [{ id: 'users' as const, title: t('access.role.users'), width: 56, figures: true, sorts: true }]
    : []),
]);
const columns = useColumns(`${kind}s`, () => all.value, { by: 'name', descending: false });

function cellOf(row: AccountRow, column: ColumnId): CopiedCell {
  return column === 'users'
    ? { text: formatNumber(row.users ?? 0), value: row.users }
    : { text: row[column] };
}
const rows = computed(() => rowsOf(accounts, kind));
const found = computed(() => {
  const sought = search.trim().toLowerCase();
  return rows.value.filter(({ name, has }) => `${name}\n${has}`.toLowerCase().includes(sought));
});
const list = useHeldList(() => found.value, columns, cellOf);
const active = computed({
  get() {
    const index = found.value.findIndex((_, at) => list.peek(at)?.name === choice.name);
    return index < 0 ? null : index;
  },
  set: (index) => choice.show(kind, index === null ? null : (list.peek(index)?.name ?? null)),
});

function onKeydown(event: KeyboardEvent): void {
  if (choice.name === null || active.value === null) return;
  if (event.key === 'Delete') actions.run(kind === 'user' ? 'deleteUser' : 'deleteRole', choice.name);
  else if (event.key === 'Escape') choice.show(kind, null);
  else return;
  event.preventDefault();
}
</script>

<template>
  <ListView
    v-if="found.length > 0"
    v-model:active="active"
    :list="list"
    :label="t(`access.${kind}.list`)"
    :columns="columns"
    :cell-of="cellOf"
    :copy-row="({ name }) => copyAnnounced(name, t('access.nameCopied'))"
    :menu-of="({ name }) => actions.menu(name)"
    @type="emit('type')"
    @keydown="onKeydown"
  >
    <template #row="{ row, columns: shown }">
      <div v-if="row" class="list-row h-full text-sm">
        <span
          v-for="column in shown"
          :key="column"
          class="cell"
          :class="{ 'text-ink-muted': column !== 'name', 'text-right': column === 'users' }"
        >
          {{ cellOf(row, column).text }}
          <UiBadge v-if="column === 'name' && kind === 'user' && row.name === accounts.self" tone="accent">{{
            t('access.user.you')
          }}</UiBadge>
        </span>
      </div>
    </template>
  </ListView>
  <UiEmpty v-else-if="rows.length > 0" :icon="SearchX" :title="t('access.empty.noMatch')" />
  <UiEmpty v-else :icon="UsersRound" :title="t(`access.${kind}.none`)" :text="t(`access.${kind}.noneText`)" />
</template>
