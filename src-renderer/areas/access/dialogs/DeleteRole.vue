<script setup lang="ts">
import type { Accounts } from '@shared/contract/access';
import type { ConnectionRef } from '@shared/contract/base/connection-ref';
import { t } from '../../../i18n/text';
import { engine } from '../../../rpc/engine';
import AffectedUsers from '../fields/AffectedUsers.vue';
import type { Write } from './write';
import WriteDialog from './WriteDialog.vue';

/** Asks before a role is deleted. */
const { connection, accounts, role } = defineProps<{
  connection: ConnectionRef;
  accounts: Accounts;
  role: string;
}>();
const open = defineModel<boolean>('open', { required: true });
const write: Write = (at, sender) => engine.access.deleteRole({ ...at, role }, sender);
</script>

<template>
  <WriteDialog
    v-model:open="open"
    :connection="connection"
    :accounts="accounts"
    destroys
    :title="t('access.role.deleteTitle', { name: role })"
    :submit="t('access.role.deleteSubmit')"
    :write="write"
  >
    <p>{{ t('access.role.deleteText') }}</p>
    <AffectedUsers :accounts="accounts" :role="role" />
  </WriteDialog>
</template>
