<script setup lang="ts">
import { Folder, FolderKey, KeyRound } from '@lucide/vue';
import type { ConnectionRef } from '@shared/contract/base/connection-ref';
import type { TreeRow } from '@shared/contract/keys';
import { ref, watchEffect } from 'vue';
import { t } from '../../../i18n/text';
import { useColumns } from '../../../lists/columns';
import ListView from '../../../lists/ListView.vue';
import UiFailure from '../../../ui/UiFailure.vue';
import KeyText from '../../../values/KeyText.vue';
import { copyKey, copyPrefix } from '../state/copy';
import { type KeySubject, useKeyActions } from '../state/key-actions';
import { columnsFor, folderCell, type FolderEntry, useFolderRows } from './folder-rows';
import { useGlances } from './glances';

/** What is directly in a folder: its folders and its keys with the start of their values. */
const { connection, tree, path } = defineProps<{
  connection: ConnectionRef;
  /** The name of the open tree. */
  tree: string;
  path: Uint8Array;
}>();
const emit = defineEmits<{ open: [row: TreeRow] }>();

const length = ref(0);
const columns = useColumns('folder', () => columnsFor(length.value));
const glances = useGlances(connection);
const list = useFolderRows(() => ({ tree, path }), columns.sort, glances.of);
watchEffect(() => (length.value = list.length.value));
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
</script>

<template>
  <div v-if="list.length.value > 0" class="flex min-h-0 flex-1 flex-col border-t border-line">
    <UiFailure v-if="glances.error.value !== null" class="m-3" :error="glances.error.value" />
    <ListView
      :list="list"
      :label="t('keys.folder.list')"
      :columns="columns"
      :cell-of="folderCell"
      :copy-row="copy"
      :menu-of="(entry) => actions.menu(subjectOf(entry))"
      :row-height="24"
      @choose="open"
    >
      <template #row="{ row: entry, columns: shown }">
        <div v-if="entry" class="list-row h-full text-sm">
          <span
            v-for="column in shown"
            :key="column"
            class="cell"
            :class="{
              'font-mono text-xs': column !== 'size' && column !== 'revision',
              'text-right': column === 'size' || column === 'revision' || column === 'lease',
              'text-ink-muted': column !== 'name',
            }"
          >
            <component
              :is="icons[entry.row.kind]"
              v-if="column === 'name'"
              class="mr-1.5 inline size-3.5 text-ink-faint"
              aria-hidden="true"
            /><KeyText :text="folderCell(entry, column).text" one-line />
          </span>
        </div>
      </template>
    </ListView>
  </div>
</template>
