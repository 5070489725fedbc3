<script setup lang="ts">
import { ChevronDown, ChevronRight, Columns3, Copy, RefreshCw } from '@lucide/vue';
import type { MembersState } from '@shared/contract/members';
import { computed, ref, useId } from 'vue';
import { t } from '../../../i18n/text';
import { sortedRows } from '../../../lists/sorted';
import { useMembers } from '../../../members/members';
import { isUnasked, type MemberView } from '../../../members/nodes';
import { lookOf, type RoleLook } from '../../../members/role-look';
import { keepEqual } from '../../../rpc/keep-equal';
import UiButton from '../../../ui/buttons/UiButton.vue';
import UiIconButton from '../../../ui/buttons/UiIconButton.vue';
import UiTableTitles from '../../../ui/list/UiTableTitles.vue';
import UiMenu from '../../../ui/overlays/UiMenu.vue';
import { type Cell, cellOf, type ColumnId } from './cells';
import { sortValue, useMemberColumns } from './columns';
import MemberCell from './MemberCell.vue';
import { useTableCopies } from './table-copies';

/** The status of every member as etcd reports it, one row each. Members that do not answer keep their last row. */
const { state, views } = defineProps<{ state: MembersState | null; views: readonly MemberView[] }>();
interface TableRow {
  readonly key: string;
  readonly isStale: boolean;
  readonly neverAnswered: boolean;
  readonly role: { readonly look: RoleLook; readonly word: string } | null;
  /** In the order of the columns. */
  readonly cells: readonly Cell[];
}

/** The columns whose texts can have any length. */
const serverTexts: ReadonlySet<ColumnId> = new Set([
  'name',
  'errors',
  'version',
  'storageVersion',
  'downgradeTarget',
]);

const members = useMembers();
const columns = useMemberColumns(() => state?.rows ?? []);
const { wanted, look, sort } = columns;

/** Until the user sorts them, the rows are in the order of the ring. */
const placeOf = (view: MemberView | null) => (view ? views.indexOf(view) : views.length);
const entries = computed(() =>
  sortedRows(
    [
      ...(state?.rows ?? []).map((row) => ({
        row,
        view: views.find((view) => !isUnasked(view) && view.row?.endpoint === row.endpoint) ?? null,
      })),
      ...views.flatMap((view) => (isUnasked(view) && view.row ? { row: view.row, view } : [])),
    ].sort((a, b) => placeOf(a.view) - placeOf(b.view)),
    sort.value,
    sortValue,
  ),
);
/** What the table shows. A row whose cells did not change is not drawn again: members answer many times a second. */
const rows = computed((before?: readonly TableRow[]) =>
  keepEqual(
    before,
    entries.value.map((entry) => ({
      key: entry.view && isUnasked(entry.view) ? entry.view.id : entry.row.endpoint,
      isStale: entry.row.failure !== null,
      neverAnswered: entry.row.status === null,
      role: entry.view && { look: lookOf(entry.view), word: t(`members.role.${entry.view.role}`) },
      cells: wanted.value.map(({ id }) => cellOf(id, entry)),
    })),
  ),
);
const copies = useTableCopies(() => ({ entries: entries.value, columns: wanted.value }));

const body = useId();
const isOpen = ref(true);
</script>

<template>
  <section
    class="flex flex-col"
    :class="isOpen ? 'min-h-[160px]' : ''"
    :aria-label="t('members.table.label')"
  >
    <header class="flex h-8 shrink-0 items-center gap-1 pr-2 pl-1">
      <h3 class="flex-1 text-sm font-medium text-ink-muted">
        <button
          type="button"
          class="flex h-6 items-center gap-1 rounded-md px-1.5 hover:text-ink"
          :aria-expanded="isOpen"
          :aria-controls="body"
          @click="isOpen = !isOpen"
        >
          <component :is="isOpen ? ChevronDown : ChevronRight" class="size-3.5" aria-hidden="true" />
          {{ t('members.table.title') }}
        </button>
      </h3>
      <template v-if="isOpen">
        <UiIconButton
          size="sm"
          :icon="RefreshCw"
          :label="t('members.table.refresh')"
          @click="void members.refresh()"
        />
        <UiMenu :label="t('ui.columns.choose')" align="end" :items="columns.menu.value">
          <template #trigger>
            <UiIconButton size="sm" :icon="Columns3" :label="t('ui.columns.choose')" />
          </template>
        </UiMenu>
        <UiMenu :label="t('members.table.copy')" align="end" :items="copies.menu.value">
          <template #trigger>
            <UiButton size="sm" variant="ghost" :icon="Copy" :disabled="entries.length === 0">
              {{ t('members.table.copy') }}
            </UiButton>
          </template>
        </UiMenu>
      </template>
    </header>
    <div v-show="isOpen" :id="body" class="min-h-0 grow overflow-auto border-t border-line bg-surface">
      <table class="data-table" :aria-label="t('members.table.label')">
        <UiTableTitles
          :columns="wanted"
          :look="look"
          :sort="sort"
          @sort="columns.sortBy"
          @resize="columns.resize"
        />
        <tbody>
          <tr v-for="row in rows" :key="row.key" v-memo="[row, wanted]" :class="row.isStale ? 'stale' : ''">
            <component
              :is="column.names ? 'th' : 'td'"
              v-for="(column, index) in wanted"
              :key="column.id"
              :scope="column.names ? 'row' : undefined"
              :class="[column.names ? 'name' : '', column.figures ? 'num' : '']"
            >
              <span
                v-if="column.id === 'role' && row.role"
                class="flex items-center gap-1.5"
                :class="row.role.look.text"
              >
                <component :is="row.role.look.icon" class="size-3.5" aria-hidden="true" />
                {{ row.role.word }}
              </span>
              <MemberCell
                v-else-if="row.cells[index]"
                :cell="row.cells[index]"
                :mono="column.id === 'endpoint' || column.id === 'id'"
                :quiet="column.id === 'roundTrip' || column.id === 'health'"
                :never="row.neverAnswered"
                :cuts="serverTexts.has(column.id)"
                :class="column.id === 'errors' ? 'text-danger' : ''"
              />
            </component>
          </tr>
        </tbody>
      </table>
      <p v-if="entries.length === 0" class="px-3 py-2 text-ink-muted">{{ t('members.table.empty') }}</p>
    </div>
  </section>
</template>

<style scoped>
tbody .name {
  position: sticky;
  left: 0;
  z-index: 2;
  background: var(--surface);
  border-right: 1px solid var(--line);
  height: 28px;
  color: var(--ink);
  font-weight: 600;
  text-align: left;
}
tbody tr:hover .name {
  background: var(--hover);
}
tbody tr:last-child > * {
  border-bottom: 0;
}
.stale td:not(:nth-child(-n + 4)),
.stale .name {
  color: var(--ink-faint);
}
</style>
