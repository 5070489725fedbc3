<script setup lang="ts" generic="R, Id extends string">
import { Copy } from '@lucide/vue';
import { type ComponentPublicInstance, computed, useTemplateRef } from 'vue';
import { t } from '../i18n/text';
import type { ListWindow } from '../rpc/list';
import { useElementSize } from '../ui/element-size';
import { fittingColumns, gridOf } from '../ui/list/columns';
import { useRowMenu } from '../ui/list/row-menu';
import type { RowSelection } from '../ui/list/row-selection';
import UiListHeader from '../ui/list/UiListHeader.vue';
import UiVirtualList from '../ui/list/UiVirtualList.vue';
import type { MenuItem } from '../ui/overlays/menu';
import { showToast } from '../ui/overlays/toast';
import UiContextMenu from '../ui/overlays/UiContextMenu.vue';
import { announceFailure, copyAnnounced } from '../words/announce';
import { formatNumber } from '../words/format';
import type { ListColumns } from './columns';
import { type CopiedCell, copied, type CopyForm, copyForms } from './copies';

/**
 * A list from the engine as a user works with it: titles that sort and resize, a menu for each row, rows that can be copied,
 * and keys. The slot `row` draws one, as a `list-row` with a `cell` for each of the columns that have room.
 *
 * Ctrl+C copies a single row by `copyRow`, and several as text. Typing emits `type`: the list's search takes the
 * characters.
 */
const {
  list,
  label,
  columns,
  cellOf,
  copyRow,
  menuOf = () => [],
  picked,
  rowHeight = 22,
  role = 'listbox',
  follow,
} = defineProps<{
  list: Pick<ListWindow<R>, 'length' | 'dropped' | 'peek' | 'row' | 'read'>;
  label: string;
  columns: ListColumns<Id>;
  /** A cell as it is copied. */
  cellOf: (row: R, column: Id) => CopiedCell;
  copyRow: (row: R) => unknown;
  /** What can be done with a row. */
  menuOf?: ((row: R) => readonly MenuItem[]) | undefined;
  /** The selection, where the owner keeps it. */
  picked?:
    | (RowSelection & {
        /** What can be done with it. */
        readonly menu: () => readonly MenuItem[];
        /** The first of its rows in this list. */
        readonly read: (max: number) => Promise<readonly R[]>;
      })
    | undefined;
  /** Px, at most 24. */
  rowHeight?: number | undefined;
  /** `grid` when there are buttons in its rows. */
  role?: 'listbox' | 'grid' | undefined;
  /** Whether it sticks to its end. */
  follow?: boolean | undefined;
}>();
const active = defineModel<number | null>('active', { default: null });
const emit = defineEmits<{ choose: [index: number]; type: []; 'update:follow': [on: boolean] }>();

/** Rows that are copied at once, at most. */
const MAX_COPIED = 10_000;

type Lines = ComponentPublicInstance & {
  readonly reveal: (index: number) => void;
  readonly selection: () => { readonly from: number; readonly to: number };
};
const lines = useTemplateRef<Lines>('lines');
const frame = useTemplateRef<HTMLElement>('frame');
const size = useElementSize(frame);
const shown = computed(() => fittingColumns(columns.wanted.value, columns.look.value, size.value.width));
const ids = computed(() => shown.value.map(({ id }) => id));
const grid = computed(() => gridOf(shown.value, columns.look.value));

const selection = () => lines.value?.selection() ?? { from: 0, to: 0 };

const textOf = (form: CopyForm, rows: readonly R[]) =>
  copied(form, {
    columns: shown.value,
    rows: rows.map((row) => shown.value.map(({ id }) => cellOf(row, id))),
  });

async function copyRows(form: CopyForm, rows: readonly R[], wanted = rows.length): Promise<void> {
  const named = { n: formatNumber(rows.length), of: formatNumber(wanted) };
  await copyAnnounced(
    textOf(form, rows),
    t(rows.length === wanted ? 'ui.rows.copied' : 'ui.rows.copiedSome', named, rows.length),
  );
}

async function copyPicked(form: CopyForm): Promise<void> {
  try {
    const rows = (await picked?.read(MAX_COPIED + 1)) ?? [];
    const first = t('ui.rows.copiedFirst', { n: formatNumber(MAX_COPIED) });
    if (rows.length > MAX_COPIED) await copyAnnounced(textOf(form, rows.slice(0, MAX_COPIED)), first);
    else if (rows.length > 0) await copyRows(form, rows);
  } catch (error) {
    announceFailure(error);
  }
}

async function copyRange(form: CopyForm, from: number, to: number): Promise<void> {
  try {
    await copyRows(form, await list.read(from, Math.min(to, from + MAX_COPIED)), to - from);
  } catch (error) {
    announceFailure(error);
  }
}

/** Copies the row that the menu was opened on, or all selected rows if it is one of them. */
function copyMenu(index: number, row: R): readonly MenuItem[] {
  const { from, to } = selection();
  const count = index >= from && index < to ? to - from : 1;
  function copy(form: CopyForm): void {
    const now = selection();
    if (count === 1) void copyRows(form, [row]);
    else if (now.to - now.from === count) void copyRange(form, now.from, now.to);
    else showToast({ tone: 'warn', title: t('ui.rows.moved') });
  }
  return copyItems((form) => t(`ui.rows.${form}`, { n: formatNumber(count) }, count), copy);
}
function copyItems(
  labelOf: (form: CopyForm) => string,
  copy: (form: CopyForm) => unknown,
): readonly MenuItem[] {
  return copyForms.map((form) => ({
    kind: 'item',
    id: `copy ${form}`,
    label: labelOf(form),
    icon: form === 'text' ? Copy : undefined,
    run: () => void copy(form),
  }));
}
const menu = useRowMenu(
  () => active.value,
  (index) => {
    const row = list.peek(index);
    if (row === undefined) return null;
    const several = picked?.has(index) ? picked : null;
    const copies = several
      ? copyItems((form) => t(`ui.rows.selected.${form}`), copyPicked)
      : copyMenu(index, row);
    return () => {
      const own = several ? several.menu() : menuOf(row);
      return [...own, ...(own.length > 0 ? [{ kind: 'separator' } as const] : []), ...copies];
    };
  },
  (index) => lines.value?.reveal(index),
);

/** Copying selected text works as everywhere. */
function onCopy(event: ClipboardEvent): void {
  const { from, to } = selection();
  const isPicked = picked?.isEmpty() === false;
  if (String(document.getSelection()) !== '' || (to === from && !isPicked)) return;
  event.preventDefault();
  const row = list.peek(from);
  if (isPicked) void copyPicked('text');
  else if (to - from > 1) void copyRange('text', from, to);
  else if (row !== undefined) copyRow(row);
}

defineExpose({
  focus: () => {
    const element: unknown = lines.value?.$el;
    if (element instanceof HTMLElement) element.focus();
  },
  reveal: (index: number) => lines.value?.reveal(index),
});
</script>

<template>
  <div ref="frame" class="flex h-full min-h-0 min-w-0 flex-col" :style="{ '--columns': grid }">
    <UiListHeader
      :label="label"
      :columns="shown"
      :sort="columns.sort.value"
      :menu="columns.menu.value"
      @sort="columns.sortBy"
      @resize="columns.resize"
    />
    <div class="min-h-0 flex-1">
      <UiContextMenu :label="t('ui.rows.menu')" :items="menu.items.value">
        <UiVirtualList
          ref="lines"
          v-model:active="active"
          :several="!picked"
          :picked="picked"
          class="[scrollbar-gutter:stable]"
          :length="list.length.value"
          :dropped="list.dropped.value"
          :row-height="rowHeight"
          :role="role"
          :label="label"
          :follow="follow"
          @update:follow="(on) => emit('update:follow', on)"
          @choose="(index) => emit('choose', index)"
          @type="emit('type')"
          @copy="onCopy"
          @contextmenu.capture="menu.onContextmenu"
        >
          <template #row="{ index, active: isActive }">
            <slot name="row" :index="index" :row="list.row(index)" :active="isActive" :columns="ids" />
          </template>
        </UiVirtualList>
      </UiContextMenu>
    </div>
  </div>
</template>
