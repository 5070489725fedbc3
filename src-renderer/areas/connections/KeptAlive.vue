<script setup lang="ts">
import { computed } from 'vue';
import { t } from '../../i18n/text';
import { engine } from '../../rpc/engine';
import { useLiveOf } from '../../rpc/live';

/** Warns that editing or deleting a connection can end the leases that Quorate keeps alive through it. Empty when there are none. */
const { id, change } = defineProps<{ id: string; change: 'remove' | 'form' }>();

const leases = useLiveOf(
  () => ({ kind: 'remote' as const, id }),
  (connection, signal) => engine.leases.status({ connection }, { signal }),
);
const count = computed(
  () => leases.state.value?.keepAlives.filter(({ state }) => state.kind !== 'ended').length ?? 0,
);
</script>

<template>
  <p v-if="count > 0" class="font-medium text-warn">{{ t(`connections.${change}.keptAlive`, {}, count) }}</p>
</template>
