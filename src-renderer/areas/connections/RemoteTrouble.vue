<script setup lang="ts">
import { KeyRound, RotateCw } from '@lucide/vue';
import { computed } from 'vue';
import { useConnection } from '../../connection/current';
import { useRemotes } from '../../connection/remotes';
import { t } from '../../i18n/text';
import { useMembers } from '../../members/members';
import UiButton from '../../ui/buttons/UiButton.vue';
import UiFailure from '../../ui/UiFailure.vue';
import DeadEndpoints from './DeadEndpoints.vue';
import DifferentClusters from './DifferentClusters.vue';

/** Stands in place of the members that cannot be had: why, and what can be done. */
const connection = useConnection();
const members = useMembers();
const remotes = useRemotes();

const outage = computed(() => members.state?.health.outage);
const signIn = computed(() => outage.value === 'signIn');
const failed = computed(() =>
  (members.state?.rows ?? []).flatMap(({ endpoint, failure }) => (failure ? { endpoint, failure } : [])),
);
function ask(about: 'edit' | 'signIn'): void {
  if (connection.remote) remotes.asking = { about, id: connection.remote.id };
}
</script>

<template>
  <UiFailure v-if="members.error" class="m-3" :error="members.error">
    <template #actions>
      <UiButton size="sm" @click="ask('edit')">{{ t('connections.remote.edit') }}</UiButton>
    </template>
  </UiFailure>
  <DifferentClusters
    v-else-if="connection.remote && members.state?.clusters"
    class="flex-1 border-t border-line"
    :connection="connection.remote"
    :state="members.state"
  >
    <UiButton @click="ask('edit')">{{ t('connections.remote.edit') }}</UiButton>
  </DifferentClusters>
  <DeadEndpoints
    v-else-if="outage"
    v-slot="{ hasRemedy }"
    class="flex-1 border-t border-line"
    :endpoints="failed"
    :sign-in="signIn"
  >
    <UiButton v-if="signIn" variant="primary" :icon="KeyRound" @click="ask('signIn')">
      {{ t('connections.remote.signIn') }}
    </UiButton>
    <UiButton
      :variant="signIn || hasRemedy ? undefined : 'primary'"
      :icon="RotateCw"
      @click="void members.refresh()"
    >
      {{ t('connections.remote.retry') }}
    </UiButton>
    <UiButton v-if="!signIn" @click="ask('edit')">{{ t('connections.remote.edit') }}</UiButton>
  </DeadEndpoints>
</template>
