<script setup lang="ts">
import type { ConnectionRef } from '@shared/contract/base/connection-ref';
import { isSameConnection } from '../connection/choice';
import { useConnection } from '../connection/current';
import { t } from '../i18n/text';
import { useLostQuorum } from '../members/lost-quorum';

/** Says that a job is stalled because its cluster has no quorum. Only the shown connection's quorum is known. */
const { connection } = defineProps<{ connection: ConnectionRef }>();
const shown = useConnection();
const lostQuorum = useLostQuorum();
</script>

<template>
  <p v-if="lostQuorum && isSameConnection(connection, shown.ref)" class="text-warn">
    {{ t('jobs.noQuorum') }}
  </p>
</template>
