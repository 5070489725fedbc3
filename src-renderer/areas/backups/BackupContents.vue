<script setup lang="ts">
import type { ConnectionRef } from '@shared/contract/base/connection-ref';
import { computed } from 'vue';
import { useConnection } from '../../connection/current';
import { t } from '../../i18n/text';
import UiBanner from '../../ui/UiBanner.vue';

/** Says what a backup of a connection holds, which is more than a namespace shows. */
const { connection } = defineProps<{ connection: ConnectionRef }>();
const all = useConnection();
const namespace = computed(() => {
  const found = all.find(connection);
  return found?.kind === 'remote' ? found.remote.namespace : '';
});
</script>

<template>
  <UiBanner v-if="namespace" tone="warn" :title="t('backups.dialog.namespace', { namespace })" />
  <p class="text-ink-muted">{{ t('backups.dialog.holds') }}</p>
</template>
