<script setup lang="ts">
import { FileArchive } from '@lucide/vue';
import { runCommand } from '../actions/commands';
import { useConnection } from '../connection/current';
import { t, type TextKey } from '../i18n/text';
import UiButton from '../ui/buttons/UiButton.vue';
import UiEmpty from '../ui/UiEmpty.vue';

/** Stands in for a view or panel that is about a running cluster, while a snapshot is shown. */
defineProps<{ title: TextKey }>();
const connection = useConnection();
</script>

<template>
  <UiEmpty
    :icon="FileArchive"
    :title="t('snapshots.needsCluster')"
    :text="t('snapshots.needsClusterText', { name: connection.name, area: t(title) })"
  >
    <template #actions>
      <UiButton @click="runCommand('snapshots.clone')">{{ t('snapshots.clone.action') }}</UiButton>
    </template>
  </UiEmpty>
</template>
