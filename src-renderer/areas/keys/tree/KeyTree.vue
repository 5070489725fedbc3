<script setup lang="ts">
import { bytesEqual, toText } from '@shared/bytes';
import type { TreeRow } from '@shared/contract/keys';
import { nextTick, useTemplateRef, watch } from 'vue';
import { t } from '../../../i18n/text';
import { formatNumber } from '../../../words/format';
import { rowIndexOf } from '../../../ui/list/row-index';
import { useRowMenu } from '../../../ui/list/row-menu';
import { isSelecting } from '../../../ui/list/row-selection';
import UiVirtualList from '../../../ui/list/UiVirtualList.vue';
import { showToast } from '../../../ui/overlays/toast';
import UiContextMenu from '../../../ui/overlays/UiContextMenu.vue';
import { useCursor } from './cursor';
import KeyTreeRow from './KeyTreeRow.vue';
import { usePermissions } from './permission-marks';
import { usePreviews } from '../preview/previews';
import { useKeyActions } from '../actions/key-actions';
import { usePickedRows } from '../selection/picked-rows';
import { useKeys } from '../view/store';
import type { KeyTreeWindow } from './tree';
import { folderOf, startsWith } from './tree-row';
import type { KeysView } from '../view/view';
import { withMarks } from '../../../values/key-text';

/**
 * The tree, a window on the engine's. Arrows move, expand and collapse; Enter and a click show the row, and a double click keeps
 * its tab; F4 edits, F2 renames, Insert creates a key in the folder, Delete asks to delete; letters jump to the next row that starts
 * with them. F2 and Delete act on the picked keys, if there are any.
 */
const { tree, view } = defineProps<{ tree: KeyTreeWindow; view: KeysView }>();
const emit = defineEmits<{
  open: [row: TreeRow];
  edit: [row: TreeRow];
  remove: [row: TreeRow];
  create: [];
  /** Expands all folders below a path. */
  expandAll: [path: Uint8Array];
}>();
const keys = useKeys();
const previewOf = usePreviews();
const permissionsOf = usePermissions();
const list = useTemplateRef<{ readonly reveal: (index: number) => void; readonly $el: unknown }>('list');
const cursor = useCursor(tree, view.cursor);
const picked = usePickedRows(tree, { view, active: () => cursor.active.value });

const actions = useKeyActions({
  edit: ({ path }) => withRow(path, (row) => emit('edit', row)),
  expandAll: ({ path }) => emit('expandAll', path),
  collapseAll: ({ path }) => void tree.collapseAll(path),
});
const menu = useRowMenu(
  () => cursor.active.value,
  (index) => {
    const row = tree.peek(index);
    if (!row) return null;
    cursor.moveTo(index);
    if (picked.has(index)) return picked.menu;
    return () => actions.menu({ kind: row.kind, path: row.path, exists: true });
  },
  (index) => list.value?.reveal(index),
);
/** An action applies only to the row it was chosen for, because the tree may have moved meanwhile. */
function withRow(path: Uint8Array, run: (row: TreeRow) => void): void {
  const row = cursor.row.value;
  if (row && bytesEqual(row.path, path)) run(row);
  else showToast({ tone: 'warn', title: t('keys.key.isGone') });
}

function attributes(index: number): Record<string, string | number | boolean | undefined> {
  const row = tree.peek(index);
  if (!row) return { 'aria-busy': true };
  const path = withMarks(toText(row.path.slice(0, MAX_NAME_LENGTH)));
  const named = { path, n: formatNumber(row.count) };
  const ofKey = isUnsaved(row) ? 'keys.tree.keyUnsaved' : 'keys.tree.key';
  const label = { key: ofKey, folder: 'keys.tree.folder', both: 'keys.tree.both' } as const;
  return {
    'aria-level': row.depth + 1,
    'aria-label': t(label[row.kind], named, row.count),
    'aria-description': permissionsOf(row)?.text,
    'aria-expanded': row.kind === 'key' ? undefined : row.expanded,
    'aria-current': isOpen(row) || undefined,
    title: path,
  };
}
/** Bytes of a path that are announced. */
const MAX_NAME_LENGTH = 1000;

function isOpen(row: TreeRow | undefined): boolean {
  const selection = view.selection.value;
  return (
    row !== undefined &&
    selection !== null &&
    (selection.kind === 'folder') === (row.kind === 'folder') &&
    bytesEqual(selection.path, row.path)
  );
}
/** Whether the row with the keyboard focus is drawn as selected. */
function isChosen(index: number): boolean {
  const row = tree.peek(index);
  return cursor.isOn(row) || isOpen(row);
}
function isUnsaved(row: TreeRow | undefined): boolean {
  if (!row || row.kind === 'folder' || !keys.connection) return false;
  return keys.draftOf(keys.connection, row.path) !== null;
}

function toggle(index: number, row: TreeRow): void {
  // The focused row is about to disappear, so the focus moves to its folder.
  const at = cursor.active.value;
  if (row.expanded && at !== null && at > index && at < index + row.count) cursor.moveTo(index);
  void tree.toggle(row.path, !row.expanded);
}

/** The row under the pointer, and which part of it. */
function onClick(event: MouseEvent): void {
  const target = event.target instanceof Element ? event.target : null;
  const index = rowIndexOf(event);
  const row = index === null ? undefined : tree.peek(index);
  if (index === null || !row) return;
  if (target?.closest('[data-disclosure]')) {
    toggle(index, row);
    return;
  }
  if (isSelecting(event)) return;
  // A click on the folder already shown expands or collapses it; the second click of a double click is
  // ignored.
  if (row.kind === 'folder' && event.detail < 2 && (!row.expanded || isOpen(row))) toggle(index, row);
  emit('open', row);
  if (event.detail === 2) view.tabs.keep({ kind: row.kind === 'folder' ? 'folder' : 'key', path: row.path });
}

let typedAhead = '';
let typedAt = 0;
/** Letters typed within this time form one word. Milliseconds. */
const WORD_MS = 700;

function typeAhead(letter: string, at: number): void {
  typedAhead = at - typedAt < WORD_MS ? typedAhead + letter : letter;
  typedAt = at;
  const now = cursor.row.value;
  if (typedAhead.length > 1 && now && startsWith(now, typedAhead)) return;
  const found = cursor.next((row) => startsWith(row, typedAhead));
  if (found !== null) list.value?.reveal(found);
}

function onKeydown(event: KeyboardEvent): void {
  const [index, row] = [cursor.active.value, cursor.row.value];
  if (event.ctrlKey || event.metaKey || event.altKey) return;
  if (event.key.length === 1 && (event.key !== ' ' || typedAhead !== '')) {
    event.preventDefault();
    typeAhead(event.key, event.timeStamp);
    return;
  }
  if (picked.onKeydown(event)) return;
  if (event.key === 'Insert') {
    event.preventDefault();
    emit('create');
    return;
  }
  if (index === null || !row) return;
  const act = actionOf(event.key, index, row);
  if (!act) return;
  event.preventDefault();
  act();
}

function actionOf(key: string, index: number, row: TreeRow): (() => void) | null {
  const isFolder = row.kind !== 'key';
  switch (key) {
    case 'ArrowRight':
      if (!isFolder) return null;
      return row.expanded ? () => list.value?.reveal(index + 1) : () => toggle(index, row);
    case 'ArrowLeft':
      return isFolder && row.expanded ? () => toggle(index, row) : () => void toFolder(row);
    case 'Enter':
      return () => {
        if (row.kind === 'folder') toggle(index, row);
        emit('open', row);
      };
    case 'F2':
      return () => void actions.run('move', { kind: row.kind, path: row.path, exists: true });
    case 'F4':
      return () => emit('edit', row);
    case 'Delete':
      return () => emit('remove', row);
    default:
      return null;
  }
}

async function toFolder(row: TreeRow): Promise<void> {
  const folder = folderOf(row, view.delimiters.value);
  const index = folder && (await tree.reveal(folder));
  if (index !== null) list.value?.reveal(index);
}

/** Scrolls to the row of a path and focuses it; false when the tree does not contain that path now. */
async function reveal(path: Uint8Array): Promise<boolean> {
  const index = await tree.reveal(path);
  if (index === null) return false;
  await nextTick();
  list.value?.reveal(index);
  // After the list moved there: the row that it has at that index may still be another.
  cursor.moveTo(index, path);
  return true;
}

function focus(): void {
  const element = list.value?.$el;
  if (element instanceof HTMLElement) element.focus();
  if (cursor.active.value === null && tree.length.value > 0) cursor.moveTo(0);
}

// After the tree is shown again or replaced (a search, another delimiter), the focus stays on its path, if
// the tree contains it.
watch(
  () => tree.version.value > 0,
  (ready) => {
    if (!ready) cursor.leave();
    else if (view.cursor.value) void reveal(view.cursor.value);
  },
  { immediate: true },
);
defineExpose({ focus, reveal });
</script>

<template>
  <UiContextMenu :label="t('keys.tree.menu')" :items="menu.items.value">
    <UiVirtualList
      ref="list"
      role="tree"
      :active="cursor.active.value"
      :chosen="isChosen"
      :picked="picked"
      :length="tree.length.value"
      :label="view.delimiter.value === '' ? t('keys.tree.list') : t('keys.tree.label')"
      :attributes="attributes"
      @update:active="(index) => cursor.moveTo(index)"
      @keydown="onKeydown"
      @click="onClick"
      @contextmenu.capture="menu.onContextmenu"
    >
      <template #row="{ index }">
        <KeyTreeRow
          :row="tree.row(index)"
          :preview="previewOf(tree.peek(index))"
          :permissions="permissionsOf(tree.peek(index))"
          :open="isOpen(tree.peek(index))"
          :unsaved="isUnsaved(tree.peek(index))"
          :search="view.typed.value"
          :ignore-case="view.ignoresCase.value"
          :delimiters="view.delimiters.value"
        />
      </template>
    </UiVirtualList>
  </UiContextMenu>
</template>
