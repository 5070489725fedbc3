<script setup lang="ts">
import type { ConnectionRef } from '@shared/contract/base/connection-ref';
import { computed } from 'vue';
import { isSameConnection } from '../connection/choice';
import { useConnection } from '../connection/current';
import { t } from '../i18n/text';
import { useHeldWrites } from '../members/held-writes';
import { useLostQuorum } from '../members/lost-quorum';

/** Says that a job is stalled because its cluster has no leader. Only the shown connection's quorum is known. */
const { connection } = defineProps<{ connection: ConnectionRef }>();
const shown = useConnection();
const lostQuorum = useLostQuorum();
const held = useHeldWrites();

const text = computed(() => {
  if (lostQuorum.value && isSameConnection(connection, shown.ref)) return t('jobs.noQuorum');
  return held.waiting.some(({ at }) => isSameConnection(connection, at)) ? t('shell.held.what') : null;
});
</script>

<template>
  <p v-if="text" class="text-warn">{{ text }}</p>
</template>
