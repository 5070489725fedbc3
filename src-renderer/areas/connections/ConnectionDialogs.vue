<script setup lang="ts">
import type { FailureValue } from '@shared/contract/base/failures';
import { needsSignIn } from '@shared/contract/base/refusals';
import type { ConnectionSettings } from '@shared/contract/connection-files';
import type { RemoteConnection } from '@shared/contract/connections';
import { computed, shallowRef } from 'vue';
import ConnectionDialog from './ConnectionDialog.vue';
import { registerConnectionCommands } from './commands';
import DeleteConnection from './DeleteConnection.vue';
import ExportDialog from './files/ExportDialog.vue';
import ImportDialog from './files/ImportDialog.vue';
import RouteQuestions from './RouteQuestions.vue';
import { useConnection } from '../../connection/current';
import { useRemotes, type Question } from '../../connection/remotes';
import { t } from '../../i18n/text';
import { openClusterTab } from '../../navigation/cluster-tab';
import { shownArea } from '../../navigation/shown-area';
import { provideRemedies } from '../../ui/remedy';

/** The dialogs and commands for connections, mounted once per window whatever area is shown. */
const remotes = useRemotes();
const current = useConnection();
registerConnectionCommands();

const asked = computed(() => {
  const asking = remotes.asking;
  if (!asking || !('id' in asking)) return null;
  return remotes.connections.find(({ id }) => id === asking.id) ?? null;
});
const cause = computed(() => (remotes.asking?.about === 'signIn' ? remotes.asking.cause : undefined));
/** A connection of the imported file that the user checks before it is saved. */
const reviewed = shallowRef<ConnectionSettings | null>(null);

/** A copy to another connection can fail because of that connection's user. */
function refusesUserOf({ endpoints, user }: RemoteConnection, { code, data }: FailureValue): boolean {
  if (code === 'PASSWORD_MISSING') return data.user === user;
  return needsSignIn(code) && 'endpoint' in data && endpoints.some((each) => each === data.endpoint);
}

provideRemedies((failure) => {
  const { remote } = current;
  if (remote && !remotes.asking && refusesUserOf(remote, failure))
    return {
      label: t('connections.remote.signIn'),
      run: () => (remotes.asking = { about: 'signIn', id: remote.id }),
    };
  if (remote && failure.code === 'DIFFERENT_CLUSTERS' && shownArea.value !== 'members')
    return { label: t('connections.remote.clusters.show'), run: () => openClusterTab('overview') };
  return null;
});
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
  <RouteQuestions />
</template>
