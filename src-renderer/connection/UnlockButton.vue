<script setup lang="ts">
import { LockOpen } from '@lucide/vue';
import type { ConnectionRef } from '@shared/contract/base/connection-ref';
import { UNLOCK_MINUTES } from '@shared/contract/guards';
import { computed } from 'vue';
import { t } from '../i18n/text';
import UiButton from '../ui/buttons/UiButton.vue';
import { shortened } from '../words/format';
import { useConnection } from './current';
import { useLocks } from './locks';

/** Unlocks a read-only connection from a dialog, which covers the top bar. Renders nothing for any other. */
const { connection } = defineProps<{ connection: ConnectionRef }>();
const all = useConnection();
const locked = computed(() => {
  const found = all.find(connection);
  return found?.kind === 'remote' && all.isReadOnly(connection) ? found.remote : null;
});
</script>

<template>
  <UiButton v-if="locked" :icon="LockOpen" @click="useLocks().unlock(locked)">
    {{ t('guards.unlockOther', { name: shortened(locked.name, 24), minutes: UNLOCK_MINUTES }) }}
  </UiButton>
</template>
