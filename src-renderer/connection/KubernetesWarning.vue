<script setup lang="ts">
import type { ConnectionRef } from '@shared/contract/base/connection-ref';
import { t } from '../i18n/text';
import UiBanner from '../ui/UiBanner.vue';
import { isRecognised, recogniseStore, storeWarning } from './store-kind';

/** For a dialog that writes. Renders nothing unless the connection is a Kubernetes store, or could not be checked. */
const { connection, revokes } = defineProps<{ connection: ConnectionRef; revokes?: boolean }>();
if (!isRecognised(connection)) void recogniseStore(connection);
</script>

<template>
  <UiBanner
    v-if="storeWarning(connection) === 'kubernetes'"
    tone="warn"
    :title="t('contents.store.kubernetes')"
    :text="t(revokes ? 'contents.store.beforeRevoke' : 'contents.store.beforeWrite')"
  />
  <p v-else-if="storeWarning(connection)" class="text-sm text-warn" role="status">
    {{ t('contents.store.unchecked') }}
  </p>
</template>
