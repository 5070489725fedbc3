<script setup lang="ts">
import { ChevronsUpDown, Copy, CopyPlus, Eye, FolderX, Plus, RefreshCw } from '@lucide/vue';
import { toText } from '@shared/bytes';
import type { ConnectionRef } from '@shared/contract/base/connection-ref';
import type { TreeRow } from '@shared/contract/keys';
import { computed, ref, watch } from 'vue';
import { repeats } from '../../../i18n/failure-text';
import { t } from '../../../i18n/text';
import { engine } from '../../../rpc/engine';
import { useLiveOf } from '../../../rpc/live';
import KeyText from '../../../values/KeyText.vue';
import UiButton from '../../../ui/buttons/UiButton.vue';
import UiMenu from '../../../ui/overlays/UiMenu.vue';
import UiFailure from '../../../ui/UiFailure.vue';
import UiIconButton from '../../../ui/buttons/UiIconButton.vue';
import { formatNumber } from '../../../words/format';
import { copyPrefix } from '../actions/copy';
import { useStoppedCluster } from '../../../members/stopped';
import FolderTable from './FolderTable.vue';
import LeasedCount from './LeasedCount.vue';
import { usePrefixCount } from './prefix-count';
import { type KeySubject, useKeyActions } from '../actions/key-actions';

/** A folder: its prefix, how many keys start with it, and the actions on all of them. */
const {
  connection,
  tree,
  path,
  treeError = null,
} = defineProps<{
  connection: ConnectionRef;
  /** The name of the open tree; null while there is none. */
  tree: string | null;
  path: Uint8Array;
  /** The failure that the tree shows, which this pane does not repeat. */
  treeError?: unknown;
}>();
const emit = defineEmits<{ expand: []; open: [row: TreeRow] }>();
const actions = useKeyActions();
const { counted, error, busy, count } = usePrefixCount(() => ({ connection, prefix: path }));
void count();
const stopped = useStoppedCluster();

const { state: status } = useLiveOf(
  () => connection,
  (to, signal) => engine.keys.status({ connection: to }, { signal }),
);
// After a restore or a change of roles, the count is out of date.
watch(status, (now, before) => {
  if (!now || !before || now.relisted?.at === before.relisted?.at) return;
  counted.value = null;
  void count();
});
const hasRows = ref(false);
watch(
  () => hasRows.value && counted.value?.count === 0,
  (isRefuted) => isRefuted && count(),
);
// The last key is gone.
watch(hasRows, (isFilled) => !isFilled && counted.value?.count !== 0 && count());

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
          <p role="status">
            <template v-if="counted === null && stopped">{{
              t('keys.folder.stopped', { cluster: stopped.name })
            }}</template>
            <template v-else-if="counted === null">{{
              t(error ? 'keys.folder.notCounted' : 'keys.folder.counting')
            }}</template>
            <template v-else-if="counted.count === 0">{{ t('keys.folder.none') }}</template>
            <template v-else>{{
              t(
                'keys.folder.count',
                { n: formatNumber(counted.count), revision: formatNumber(counted.revision) },
                counted.count,
              )
            }}</template>
          </p>
          <UiIconButton
            :icon="RefreshCw"
            size="sm"
            :busy="busy"
            :label="t('keys.folder.again')"
            @click="count"
          />
          <LeasedCount
            v-if="counted?.count"
            :key="counted.revision"
            :connection="connection"
            :path="path"
            :keys="counted.count"
          />
        </div>
      </div>
      <UiFailure v-if="error && !stopped && !repeats(error, treeError)" :error="error" />
      <div class="flex flex-wrap gap-2">
        <UiButton
          size="sm"
          :icon="Plus"
          :disabled="actions.disabledReason('new', folder) !== null"
          :title="actions.disabledReason('new', folder) ?? undefined"
          @click="actions.run('new', folder)"
        >
          {{ t('keys.folder.newKey') }}
        </UiButton>
        <UiButton size="sm" :icon="ChevronsUpDown" @click="emit('expand')">{{
          t('keys.folder.expand')
        }}</UiButton>
        <UiButton size="sm" :icon="Eye" @click="actions.run('watch', folder)">{{
          t('keys.folder.watch')
        }}</UiButton>
        <UiButton size="sm" :icon="CopyPlus" @click="actions.run('duplicateFolder', folder)">{{
          t('contents.duplicate.action')
        }}</UiButton>
        <UiButton
          size="sm"
          class="destroys"
          :icon="FolderX"
          :disabled="refusal !== null || counted?.count === 0"
          :title="refusal ?? undefined"
          @click="actions.run('removeFolder', folder)"
        >
          {{ t('keys.folder.remove') }}
        </UiButton>
        <UiMenu
          size="sm"
          :label="t('contents.folderTools')"
          :items="actions.menu(folder, ['subtree', 'schemas', 'findInFolder', 'bookmark'])"
        />
      </div>
    </div>
    <FolderTable
      v-if="tree !== null"
      :key="tree"
      :connection="connection"
      :tree="tree"
      :path="path"
      :shown-error="stopped ? null : error"
      @filled="(isFilled) => (hasRows = isFilled)"
      @open="(row) => emit('open', row)"
    />
  </section>
</template>
