<script setup lang="ts">
import OpenFileDialog from './OpenFileDialog.vue';
import { clusterFileRequest as request } from './request';
import SaveFileDialog from './SaveFileDialog.vue';

const close = () => (request.value = null);
</script>

<template>
  <SaveFileDialog v-if="request?.about === 'save'" :cluster="request.cluster" @close="close" />
  <OpenFileDialog v-else-if="request" @close="close" />
</template>
