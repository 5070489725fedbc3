<script setup lang="ts">
import type { RemoteConnection } from '@shared/contract/connections';
import { ref, shallowRef, watch } from 'vue';
import { t } from '../../i18n/text';
import UnfinishedJobs from '../../jobs/UnfinishedJobs.vue';
import UiButton from '../../ui/buttons/UiButton.vue';
import UiDialog from '../../ui/overlays/UiDialog.vue';
import UiFailure from '../../ui/UiFailure.vue';
import { useRemotes } from '../../connection/remotes';
import KeptAlive from './KeptAlive.vue';

/**
 * Asks before deleting a connection, because its password cannot be recovered, and leases that it keeps alive end with their
 * keys.
 */
const { connection } = defineProps<{ connection: RemoteConnection }>();
const open = defineModel<boolean>('open', { required: true });
const remotes = useRemotes();

const busy = ref(false);
const failed = shallowRef<{ readonly error: unknown } | null>(null);
watch(open, () => (failed.value = null));

async function confirm(): Promise<void> {
  busy.value = true;
  const outcome = await remotes.remove(connection.id);
  busy.value = false;
  if (outcome.ok) open.value = false;
  else failed.value = { error: outcome.error };
}
</script>

<template>
  <UiDialog v-model:open="open" :title="t('connections.remove.title', { name: connection.name })" size="sm">
    <p>{{ t('connections.remove.text') }}</p>
    <ul class="mt-2 rounded-md border border-line bg-sunken px-2 py-1.5 font-mono text-xs break-all">
      <li v-for="endpoint in connection.endpoints" :key="endpoint">{{ endpoint }}</li>
    </ul>
    <KeptAlive :id="connection.id" class="mt-3" change="remove" />
    <UnfinishedJobs class="mt-3" :keys="{ kind: 'remote', id: connection.id }" />
    <UiFailure v-if="failed" class="mt-3" :error="failed.error" />
    <template #footer>
      <UiButton @click="open = false">{{ t('connections.remove.cancel') }}</UiButton>
      <UiButton variant="danger" :busy="busy" @click="confirm">{{ t('connections.remove.submit') }}</UiButton>
    </template>
  </UiDialog>
</template>
