<script setup lang="ts">
import { Cable } from '@lucide/vue';
import { useConnection } from '../../connection/current';
import { t } from '../../i18n/text';
import FirstConnection from '../../members/FirstConnection.vue';
import { engineInfo } from '../../rpc/engine';
import UiEmpty from '../../ui/UiEmpty.vue';
import ClusterClients from './ClusterClients.vue';

/** The programs that are connected to the shown cluster, where a relay holds its client ports. */
const connection = useConnection();
</script>

<template>
  <UiEmpty
    v-if="engineInfo?.platform === 'win32'"
    :icon="Cable"
    :title="t('clients.empty.windows')"
    :text="t('clients.empty.windowsText')"
  />
  <ClusterClients v-else-if="connection.cluster" :key="connection.cluster.id" :cluster="connection.cluster" />
  <UiEmpty
    v-else-if="connection.ref"
    :icon="Cable"
    :title="t('clients.empty.remote')"
    :text="t('clients.empty.remoteText', { name: connection.name })"
  />
  <UiEmpty
    v-else-if="connection.ready"
    :icon="Cable"
    :title="t('clients.empty.noCluster')"
    :text="t('clients.empty.noClusterText')"
  >
    <template #actions><FirstConnection /></template>
  </UiEmpty>
</template>
