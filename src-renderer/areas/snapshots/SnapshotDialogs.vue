<script setup lang="ts">
import { isSnapshotName } from '@shared/etcd/snapshot-name';
import { defineAsyncComponent, onScopeDispose, ref, watch } from 'vue';
import { registerCommands } from '../../actions/commands';
import { useConnection } from '../../connection/current';
import { askForSnapshot, snapshotRequest as request } from '../../connection/snapshots';
import { t } from '../../i18n/text';
import { openArea } from '../../navigation/shown-area';
import { provideRemedies } from '../../ui/remedy';
import { useSnapshotActions } from './actions';

/** The area's dialogs and commands. Also opens a snapshot that is dropped on the window. */
const OpenDialog = defineAsyncComponent(() => import('./OpenDialog.vue'));
const CloneDialog = defineAsyncComponent(() => import('./CloneDialog.vue'));
const connection = useConnection();
const actions = useSnapshotActions();
registerCommands(() => [
  {
    id: 'snapshots.open',
    title: t('snapshots.open.command'),
    group: t('snapshots.title'),
    run: () => askForSnapshot(),
  },
  ...actions.commands(t('snapshots.title'), connection.current),
]);

/** Each request gets a dialog of its own. */
const asked = ref(0);
watch(request, () => asked.value++);
const close = () => (request.value = null);

function showSettings(): void {
  close();
  openArea('settings');
}
provideRemedies(({ code }) =>
  code === 'CLONE_NEEDS_ETCD' ? { label: t('snapshots.clone.settings'), run: showSettings } : null,
);

function onDrop({ dataTransfer }: DragEvent): void {
  const [file] = dataTransfer?.files ?? [];
  if (!file) return;
  const isInDialog = document.querySelector('[role="dialog"][data-state="open"]') !== null;
  // Our own dialog takes a file of any name, and other dialogs keep theirs.
  if (isInDialog ? request.value?.about === 'choose' : isSnapshotName(file.name)) askForSnapshot(file);
}
document.addEventListener('drop', onDrop);
onScopeDispose(() => document.removeEventListener('drop', onDrop));
</script>

<template>
  <CloneDialog v-if="request?.about === 'clone'" :key="asked" :source="request.source" @close="close" />
  <OpenDialog
    v-else-if="request"
    :key="-asked"
    :given="request.about === 'open' ? request.snapshot : request.file"
    @close="close"
  />
</template>
