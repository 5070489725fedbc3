<script setup lang="ts">
import type { ConnectionSettings } from '@shared/contract/connection-files';
import { computed, shallowRef } from 'vue';
import ConnectionDialog from './ConnectionDialog.vue';
import DeleteConnection from './DeleteConnection.vue';
import ExportDialog from './files/ExportDialog.vue';
import ImportDialog from './files/ImportDialog.vue';
import { useRemotes, type Question } from '../../connection/remotes';

/** The dialogs for connections, mounted once per window whatever area is shown. */
const remotes = useRemotes();

const asked = computed(() => {
  const asking = remotes.asking;
  if (!asking || !('id' in asking)) return null;
  return remotes.connections.find(({ id }) => id === asking.id) ?? null;
});
const cause = computed(() => (remotes.asking?.about === 'signIn' ? remotes.asking.cause : undefined));
/** A connection of the imported file that the user checks before it is saved. */
const reviewed = shallowRef<ConnectionSettings | null>(null);

const isOpen = (about: Question['about']) => ({
  open: remotes.asking?.about === about,
  'onUpdate:open': (open: boolean) => {
    // The closing dialog may have opened another one.
    if (!open && remotes.asking?.about === about) remotes.asking = null;
  },
});
</script>

<template>
  <ConnectionDialog v-bind="isOpen('create')" :connection="null" />
  <template v-if="asked">
    <ConnectionDialog v-bind="isOpen('edit')" :connection="asked" />
    <ConnectionDialog v-bind="isOpen('signIn')" :connection="asked" :cause="cause" signs-in />
    <DeleteConnection v-bind="isOpen('remove')" :connection="asked" />
  </template>
  <ImportDialog
    v-if="remotes.asking?.about === 'import'"
    v-bind="isOpen('import')"
    :dropped="remotes.asking.file"
    @review="(settings) => (reviewed = settings)"
  />
  <ConnectionDialog
    v-if="reviewed"
    open
    :connection="null"
    :imported="reviewed"
    @update:open="reviewed = null"
  />
  <ExportDialog
    v-if="remotes.asking?.about === 'export'"
    v-bind="isOpen('export')"
    :only="remotes.asking.id"
  />
</template>
