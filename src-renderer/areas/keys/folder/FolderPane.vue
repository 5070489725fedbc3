<script setup lang="ts">
import { Copy, Eye, FolderX, Pencil, Plus } from '@lucide/vue';
import { toText } from '@shared/bytes';
import type { ConnectionRef } from '@shared/contract/base/connection-ref';
import type { TreeRow } from '@shared/contract/keys';
import { computed } from 'vue';
import { useConnection } from '../../../connection/current';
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
const shown = useConnection();
const actions = useKeyActions({ expandAll: () => emit('expand') });
const { keys, text: countText } = useFolderCount(connection, path);

const name = toText(path);
const folder: KeySubject = { kind: 'folder', path, exists: true };
const refusal = computed(() => actions.disabledReason('removeFolder', folder));
const others = computed(() =>
  actions.menuWithout(folder, ['new', 'subtree', 'watch', 'copyPrefix', 'removeFolder']),
);
</script>

<template>
  <section class="flex h-full flex-col" :aria-label="t('keys.folder.label', { path: name })">
    <div class="p-3">
      <header class="flex flex-wrap items-start gap-2">
        <div class="flex min-w-0 flex-1 basis-36 items-start gap-2">
          <h2 class="min-w-0 py-1 font-mono text-sm leading-[18px] break-all select-text">
            <KeyText v-slot="{ text }" :text="name">{{ text }}</KeyText>
          </h2>
          <UiIconButton :icon="Copy" :label="t('keys.folder.copy')" @click="copyPrefix(path)" />
        </div>
        <div class="ml-auto flex flex-wrap items-center gap-1">
          <UiButton
            :icon="Pencil"
            :refusal="actions.disabledReason('subtree', folder)"
            @click="actions.run('subtree', folder)"
          >
            {{ t('subtree.open') }}
          </UiButton>
          <UiIconButton
            :icon="Plus"
            :label="t('keys.key.newInside')"
            :refusal="actions.disabledReason('new', folder)"
            @click="actions.run('new', folder)"
          />
          <UiIconButton
            v-if="!shown.snapshot"
            :icon="Eye"
            :label="t('keys.folder.watch')"
            @click="actions.run('watch', folder)"
          />
          <UiIconButton
            :icon="FolderX"
            :label="t('keys.key.removeFolder')"
            :disabled="keys === 0"
            :refusal="refusal"
            @click="actions.run('removeFolder', folder)"
          />
          <UiMenu :label="t('contents.folderTools')" :items="others" align="end" />
        </div>
      </header>
      <div class="flex min-h-6 items-center gap-1 text-sm text-ink-muted">
        <p role="status">{{ countText }}</p>
        <LeasedCount v-if="keys" :connection="connection" :path="path" :keys="keys" />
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
