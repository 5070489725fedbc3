<script setup lang="ts">
import type { Accounts } from '@shared/contract/access';
import type { ConnectionRef } from '@shared/contract/base/connection-ref';
import { t } from '../../../i18n/text';
import { engine } from '../../../rpc/engine';
import type { Write } from './write';
import WriteDialog from './WriteDialog.vue';

/** Asks before a user is deleted. */
const { connection, accounts, user } = defineProps<{
  connection: ConnectionRef;
  accounts: Accounts;
  user: string;
}>();
const open = defineModel<boolean>('open', { required: true });
const write: Write = (at, sender) => engine.access.deleteUser({ ...at, user }, sender);
</script>

<template>
  <WriteDialog
    v-model:open="open"
    :connection="connection"
    :accounts="accounts"
    destroys
    :title="t('access.user.deleteTitle', { name: user })"
    :submit="t('access.user.deleteSubmit')"
    :write="write"
  >
    <p>{{ t('access.user.deleteText') }}</p>
  </WriteDialog>
</template>
