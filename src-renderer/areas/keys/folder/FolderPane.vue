<script setup lang="ts">
import { ArchiveRestore, Copy, CopyPlus, Eye, FolderX, Plus } from '@lucide/vue';
import { toText } from '@shared/bytes';
import type { ConnectionRef } from '@shared/contract/base/connection-ref';
import type { TreeRow } from '@shared/contract/keys';
import { computed } from 'vue';
import { t } from '../../../i18n/text';
import KeyText from '../../../values/KeyText.vue';
import UiButton from '../../../ui/buttons/UiButton.vue';
import UiMenu from '../../../ui/overlays/UiMenu.vue';
import UiIconButton from '../../../ui/buttons/UiIconButton.vue';
import { copyPrefix } from '../actions/copy';
import FolderTable from './FolderTable.vue';
import LeasedCount from './LeasedCount.vue';
import { useFolderCount } from './folder-count';
import { useKeyActions } from '../actions/key-actions';
import type { KeySubject } from '../view/subject';
import type { KeysView } from '../view/view';

/** A folder: its prefix, how many keys start with it, and the actions on all of them. */
const {
  connection,
  view,
  tree,
  path,
  treeError = null,
} = defineProps<{
  connection: ConnectionRef;
  view: KeysView;
  /** The name of the open tree; null while there is none. */
  tree: string | null;
  path: Uint8Array;
  /** The failure that the tree shows, which this pane does not repeat. */
  treeError?: unknown;
}>();
const emit = defineEmits<{ expand: []; open: [row: TreeRow] }>();
const actions = useKeyActions({ expandAll: () => emit('expand') });
const { keys, text: countText } = useFolderCount(connection, path);

const name = toText(path);
const folder: KeySubject = { kind: 'folder', path, exists: true };
const refusal = computed(() => actions.disabledReason('removeFolder', folder));
</script>

<template>
  <section class="flex h-full flex-col" :aria-label="t('keys.folder.label', { path: name })">
    <div class="flex flex-col gap-3 p-3">
      <div>
        <header class="flex items-start gap-2">
          <h2 class="min-w-0 py-1 font-mono text-sm leading-[18px] break-all select-text">
            <KeyText v-slot="{ text }" :text="name">{{ text }}</KeyText>
          </h2>
          <UiIconButton :icon="Copy" :label="t('keys.folder.copy')" @click="copyPrefix(path)" />
        </header>
        <div class="flex min-h-6 items-center gap-1 text-sm text-ink-muted">
          <p role="status">{{ countText }}</p>
          <LeasedCount v-if="keys" :connection="connection" :path="path" :keys="keys" />
        </div>
      </div>
      <div class="flex flex-wrap gap-2">
        <UiButton
          size="sm"
          :icon="Plus"
          :refusal="actions.disabledReason('new', folder)"
          @click="actions.run('new', folder)"
        >
          {{ t('keys.folder.newKey') }}
        </UiButton>
        <UiButton size="sm" :icon="Eye" @click="actions.run('watch', folder)">{{
          t('keys.folder.watch')
        }}</UiButton>
        <UiButton size="sm" :icon="CopyPlus" @click="actions.run('duplicateFolder', folder)">{{
          t('contents.duplicate.action')
        }}</UiButton>
        <UiButton size="sm" :icon="ArchiveRestore" @click="actions.run('deletedKeys', folder)">{{
          t('keys.folder.deleted')
        }}</UiButton>
        <UiButton
          size="sm"
          class="destroys"
          :icon="FolderX"
          :disabled="keys === 0"
          :refusal="refusal"
          @click="actions.run('removeFolder', folder)"
        >
          {{ t('keys.folder.remove') }}
        </UiButton>
        <UiMenu
          size="sm"
          :label="t('contents.folderTools')"
          :items="
            actions.menuWithout(folder, [
              'new',
              'watch',
              'duplicateFolder',
              'deletedKeys',
              'copyPrefix',
              'removeFolder',
            ])
          "
        />
      </div>
    </div>
    <FolderTable
      v-if="tree !== null"
      :key="tree"
      :connection="connection"
      :view="view"
      :tree="tree"
      :path="path"
      :shown-error="treeError"
      @open="(row) => emit('open', row)"
    />
  </section>
</template>
