<script setup lang="ts">
import type { FailureValue } from '@shared/contract/base/failures';
import { needsSignIn } from '@shared/contract/base/refusals';
import type { RemoteConnection } from '@shared/contract/connections';
import { computed } from 'vue';
import ConnectionDialog from './ConnectionDialog.vue';
import { registerConnectionCommands } from './commands';
import DeleteConnection from './DeleteConnection.vue';
import { useConnection } from '../../connection/current';
import { useRemotes, type Question } from '../../connection/remotes';
import { t } from '../../i18n/text';
import { openArea, shownArea } from '../../navigation/shown-area';
import { provideRemedies } from '../../ui/remedy';

/** The dialogs and commands for connections, mounted once per window whatever area is shown. */
const remotes = useRemotes();
const current = useConnection();
registerConnectionCommands();

const asked = computed(() => {
  const asking = remotes.asking;
  if (!asking || asking.about === 'create') return null;
  return remotes.connections.find(({ id }) => id === asking.id) ?? null;
});
const local = computed(() => {
  const asking = remotes.asking;
  return asking?.about === 'signIn' && current.cluster?.id === asking.id ? current.cluster : null;
});

/** A copy to another connection can fail because of that connection's user. */
function refusesUserOf({ endpoints, user }: RemoteConnection, { code, data }: FailureValue): boolean {
  if (code === 'PASSWORD_MISSING') return data.user === user;
  return needsSignIn(code) && 'endpoint' in data && endpoints.some((each) => each === data.endpoint);
}

provideRemedies((failure) => {
  const { cluster, remote } = current;
  if (remote && !remotes.asking && refusesUserOf(remote, failure))
    return {
      label: t('connections.remote.signIn'),
      run: () => (remotes.asking = { about: 'signIn', id: remote.id }),
    };
  if (remote && failure.code === 'DIFFERENT_CLUSTERS' && shownArea.value !== 'members')
    return { label: t('connections.remote.clusters.show'), run: () => openArea('members') };
  if (failure.code !== 'AUTH_REQUIRED' || !cluster) return null;
  return {
    label: t('connections.command.new'),
    run: () => (remotes.asking = { about: 'signIn', id: cluster.id }),
  };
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
  <ConnectionDialog v-if="local" v-bind="isOpen('signIn')" :connection="null" :local="local" signs-in />
  <template v-if="asked">
    <ConnectionDialog v-bind="isOpen('edit')" :connection="asked" />
    <ConnectionDialog v-bind="isOpen('signIn')" :connection="asked" signs-in />
    <DeleteConnection v-bind="isOpen('remove')" :connection="asked" />
  </template>
</template>
