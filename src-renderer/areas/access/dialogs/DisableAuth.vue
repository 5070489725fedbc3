<script setup lang="ts">
import type { Accounts } from '@shared/contract/access';
import type { ConnectionRef } from '@shared/contract/base/connection-ref';
import { t } from '../../../i18n/text';
import { engine } from '../../../rpc/engine';
import type { Write } from './write';
import WriteDialog from './WriteDialog.vue';

/** Asks before authentication is turned off. */
const { connection, accounts } = defineProps<{
  connection: ConnectionRef;
  accounts: Accounts;
}>();
const open = defineModel<boolean>('open', { required: true });
const write: Write = (at, sender) => engine.access.disableAuth(at, sender);
</script>

<template>
  <WriteDialog
    v-model:open="open"
    :connection="connection"
    :accounts="accounts"
    destroys
    :title="t('access.disable.title')"
    :submit="t('access.disable.submit')"
    :write="write"
  >
    <p>{{ t('access.disable.text') }}</p>
  </WriteDialog>
</template>
