<script setup lang="ts">
import { Pencil, UserPlus } from '@lucide/vue';
import { useConnection } from '../../connection/current';
import { useRemotes } from '../../connection/remotes';
import { t } from '../../i18n/text';
import UiButton from '../../ui/buttons/UiButton.vue';
import { useMembershipActions } from './membership/actions';

/** What can be done with the connection. */
const connection = useConnection();
const remotes = useRemotes();
const membership = useMembershipActions();

function edit(): void {
  if (connection.remote) remotes.asking = { about: 'edit', id: connection.remote.id };
}
</script>

<template>
  <span class="flex-1" />
  <UiButton
    v-if="connection.remote"
    :icon="UserPlus"
    :refusal="membership.disabledReason('add', connection.remote)"
    @click="membership.run('add', connection.remote)"
    >{{ t('membership.add.entry') }}</UiButton
  >
  <UiButton :icon="Pencil" @click="edit">{{ t('connections.remote.edit') }}</UiButton>
</template>
