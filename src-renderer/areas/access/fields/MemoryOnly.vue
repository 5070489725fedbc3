<script setup lang="ts">
import type { ConnectionRef } from '@shared/contract/base/connection-ref';
import { useRemotes } from '../../../connection/remotes';
import { t } from '../../../i18n/text';
import UiBanner from '../../../ui/UiBanner.vue';

/** Warns that the connection will forget the password it is about to get. Renders nothing where passwords are kept. */
const { connection } = defineProps<{ connection: ConnectionRef }>();
const remotes = useRemotes();
</script>

<template>
  <UiBanner
    v-if="connection.kind === 'remote' && !remotes.secretsKept"
    tone="warn"
    :title="t('access.password.memoryOnly')"
  />
</template>
