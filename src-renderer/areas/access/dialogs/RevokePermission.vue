<script setup lang="ts">
import type { Accounts, Permission } from '@shared/contract/access';
import type { ConnectionRef } from '@shared/contract/base/connection-ref';
import { t } from '../../../i18n/text';
import { engine } from '../../../rpc/engine';
import AffectedUsers from '../fields/AffectedUsers.vue';
import PermissionLine from '../fields/PermissionLine.vue';
import type { Write } from './write';
import WriteDialog from './WriteDialog.vue';

/** Asks before a role loses a permission. */
const { connection, accounts, role, permission } = defineProps<{
  connection: ConnectionRef;
  accounts: Accounts;
  role: string;
  permission: Permission;
}>();
const open = defineModel<boolean>('open', { required: true });
const write: Write = (at, sender) =>
  engine.access.revokePermission({ ...at, role, range: permission }, sender);
</script>

<template>
  <WriteDialog
    v-model:open="open"
    :connection="connection"
    :accounts="accounts"
    destroys
    :title="t('access.permission.revokeTitle', { role })"
    :submit="t('access.revoke.submit')"
    :write="write"
  >
    <p class="flex items-center gap-2"><PermissionLine :permission="permission" /></p>
    <AffectedUsers :accounts="accounts" :role="role" />
  </WriteDialog>
</template>
