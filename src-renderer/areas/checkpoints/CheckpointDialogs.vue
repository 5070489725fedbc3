<script setup lang="ts">
import { computed } from 'vue';
import { useConnection } from '../../connection/current';
import CheckpointsDialog from './CheckpointsDialog.vue';
import { checkpointsRequest } from './request';

/** Shows the dialog for as long as its cluster exists. */
const connections = useConnection();
const cluster = computed(() => {
  const found = checkpointsRequest.value && connections.find(checkpointsRequest.value);
  return found?.kind === 'local' ? found.cluster : null;
});
</script>

<template>
  <CheckpointsDialog v-if="cluster" :key="cluster.id" :cluster="cluster" @close="checkpointsRequest = null" />
</template>
