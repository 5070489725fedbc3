<script setup lang="ts">
import { UsersRound } from '@lucide/vue';
import { useConnection } from '../../connection/current';
import { t } from '../../i18n/text';
import FirstConnection from '../../members/FirstConnection.vue';
import UiEmpty from '../../ui/UiEmpty.vue';
import AccessBrowser from './AccessBrowser.vue';

/** The users and roles of the connection that the window shows. */
const shown = useConnection();
</script>

<template>
  <AccessBrowser v-if="shown.ref" :key="JSON.stringify(shown.ref)" :connection="shown.ref" />
  <UiEmpty
    v-else-if="shown.ready"
    :icon="UsersRound"
    :title="t('access.empty.noCluster')"
    :text="t('access.empty.noClusterText')"
  >
    <template #actions>
      <FirstConnection />
    </template>
  </UiEmpty>
</template>
