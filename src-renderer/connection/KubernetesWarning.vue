<script setup lang="ts">
import type { ConnectionRef } from '@shared/contract/base/connection-ref';
import { t } from '../i18n/text';
import UiBanner from '../ui/UiBanner.vue';
import { storeKindOf } from './store-kind';

/** For a dialog that writes. Renders nothing unless the connection was recognised as a Kubernetes store. */
const { connection, revokes } = defineProps<{ connection: ConnectionRef; revokes?: boolean }>();
</script>

<template>
  <UiBanner
    v-if="storeKindOf(connection) === 'kubernetes'"
    tone="warn"
    :title="t('contents.store.kubernetes')"
    :text="t(revokes ? 'contents.store.beforeRevoke' : 'contents.store.beforeWrite')"
  />
</template>
