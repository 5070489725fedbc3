<script setup lang="ts">
import { Folder, FolderKey, KeyRound } from '@lucide/vue';
import { toText } from '@shared/bytes';
import type { ConnectionRef } from '@shared/contract/base/connection-ref';
import type { TreeRow } from '@shared/contract/keys';
import { computed } from 'vue';
import { repeats } from '../../../i18n/failure-text';
import { t } from '../../../i18n/text';
import { useFollowedRow } from '../../../lists/followed-row';
import ListView from '../../../lists/ListView.vue';
import { useAreas } from '../../../navigation/area';
import UiButton from '../../../ui/buttons/UiButton.vue';
import UiFailure from '../../../ui/UiFailure.vue';
import UiProgress from '../../../ui/UiProgress.vue';
import KeyText from '../../../values/KeyText.vue';
import { formatNumber } from '../../../words/format';
import { copyKey, copyPrefix } from '../actions/copy';
import { useKeyActions } from '../actions/key-actions';
import { usePickedRows } from '../selection/picked-rows';
import type { KeySubject } from '../view/subject';
import type { KeysView } from '../view/view';
import { useValuePreviews } from '../preview/value-previews';
import { useFolderColumns, useFolderLook } from './folder-columns';
import { folderCell, type FolderEntry, useFolderRows } from './folder-rows';
import FolderFields from './FolderFields.vue';

/** What is directly in a folder: its folders and its keys with previews and chosen fields. Remounted for each tree. */
const { connection, view, tree, path, shownError } = defineProps<{
  connection: ConnectionRef;
  view: KeysView;
  /** The name of the open tree. */
  tree: string;
  path: Uint8Array;
  /** The failure that the tree shows, which the table does not repeat. */
  shownError: unknown;
}>();
const emit = defineEmits<{ open: [row: TreeRow] }>();

const look = useFolderLook(connection, path);
const { fields, sort } = look;
const valuePreviews = useValuePreviews(connection, () => fields.value);
/** Stays true once it is, so that the columns do not change back and forth while the user scrolls. */
const hasObjects = computed<boolean>((had) => {
  const seen = [...valuePreviews.known.value.values()];
  return had === true || seen.filter((each) => each?.preview.fact?.is === 'object').length > seen.length / 2;
});
const hasLeases = computed<boolean>(
  (had) => had === true || [...valuePreviews.known.value.values()].some((each) => each?.lease),
);
const LeaseTime = useAreas().find((area) => area.leaseTime)?.leaseTime;
const columns = useFolderColumns(
  look,
  () => hasObjects.value,
  () => hasLeases.value,
);
const list = useFolderRows(connection, { tree, path }, () => sort.value, valuePreviews);
const active = useFollowedRow(list, ({ row }) => toText(row.path));
const pickedRows = usePickedRows(list.names, { view, active: () => active.value, folder: path });
const picked = { ...pickedRows, read: async (max: number) => list.withPreviews(await pickedRows.read(max)) };
const error = computed(() => {
  const own = list.sorting.value?.failure ?? valuePreviews.error.value;
  return repeats(own, shownError) ? null : own;
});
const progress = computed(() => {
  const [now, of] = [list.sorting.value, list.length.value];
  if (!now || now.isSorted) return null;
  return {
    value: now.read,
    max: of,
    label: t('contents.table.sorting', { read: formatNumber(now.read), of: formatNumber(of) }),
  };
});
const actions = useKeyActions();

const icons = { key: KeyRound, folder: Folder, both: FolderKey } as const;
const subjectOf = ({ row: { kind, path: of } }: FolderEntry): KeySubject => ({
  kind,
  path: of,
  exists: true,
});
const copy = ({ row }: FolderEntry) => (row.kind === 'folder' ? copyPrefix(row.path) : copyKey(row.path));
function open(index: number): void {
  const entry = list.peek(index);
  if (entry) emit('open', entry.row);
}
function onKeydown(event: KeyboardEvent): void {
  const entry = active.value === null ? undefined : list.peek(active.value);
  if (!picked.onKeydown(event) && entry) actions.onKeydown(event, subjectOf(entry));
}
</script>

<template>
  <div v-if="list.length.value > 0" class="flex min-h-0 flex-1 flex-col">
    <FolderFields v-model="fields" />
    <UiFailure v-if="error" class="mx-3 mb-2" :error="error" />
    <ListView
      v-model:active="active"
      class="border-t border-line"
      :list="list"
      :label="t('keys.folder.list')"
      :columns="columns"
      :cell-of="folderCell"
      :copy-row="copy"
      :menu-of="(entry) => actions.menu(subjectOf(entry))"
      :row-height="24"
      :picked="picked"
      @keydown="onKeydown"
      @choose="open"
    >
      <template #row="{ row: entry, columns: shown }">
        <div v-if="entry" class="list-row h-full text-sm">
          <span
            v-for="column in shown"
            :key="column"
            class="cell"
            :dir="column === 'revision' ? 'rtl' : undefined"
            :class="{
              'font-mono text-xs': column !== 'size' && column !== 'revision',
              'text-right': column === 'size' || column === 'revision',
              'text-ink-muted': column !== 'name',
            }"
          >
            <component
              :is="icons[entry.row.kind]"
              v-if="column === 'name'"
              class="mr-1.5 inline size-3.5 text-ink-faint"
              aria-hidden="true"
            /><component
              :is="LeaseTime"
              v-if="LeaseTime && column === 'lease' && entry.keyPreview?.lease"
              class="mr-2 font-sans"
              :lease="entry.keyPreview.lease"
            /><KeyText :text="folderCell(entry, column).text" one-line />
          </span>
        </div>
      </template>
    </ListView>
    <div
      v-if="progress"
      class="flex items-center gap-3 border-t border-line px-3 py-1 text-xs text-ink-muted"
    >
      <span class="shrink-0">{{ progress.label }}</span>
      <UiProgress v-bind="progress" />
      <UiButton size="sm" @click="sort = null">{{ t('contents.table.stop') }}</UiButton>
    </div>
    <div
      v-else-if="valuePreviews.skipped.size > 0"
      role="status"
      class="flex items-center justify-between gap-3 border-t border-line px-3 py-1 text-xs text-ink-muted"
    >
      {{ t('contents.table.skipped') }}
      <UiButton size="sm" @click="valuePreviews.loadSkipped">{{ t('contents.table.loadSkipped') }}</UiButton>
    </div>
  </div>
</template>
