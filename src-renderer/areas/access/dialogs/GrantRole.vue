<script setup lang="ts">
import type { Accounts } from '@shared/contract/access';
import type { ConnectionRef } from '@shared/contract/base/connection-ref';
import { computed, ref } from 'vue';
import { t } from '../../../i18n/text';
import { engine } from '../../../rpc/engine';
import RoleInput from '../fields/RoleInput.vue';
import type { Write } from './write';
import WriteDialog from './WriteDialog.vue';

/** Gives a user another role. */
const { connection, accounts, user } = defineProps<{
  connection: ConnectionRef;
  accounts: Accounts;
  user: string;
}>();
const open = defineModel<boolean>('open', { required: true });
const chosen = ref<string | null>('');
const own = computed(() => accounts.users.find(({ name }) => name === user)?.roles ?? []);
const write = computed((): Write | null => {
  const role = chosen.value;
  return role ? (at, sender) => engine.access.grantRole({ ...at, user, role }, sender) : null;
});
</script>

<template>
  <WriteDialog
    v-model:open="open"
    :connection="connection"
    :accounts="accounts"
    :title="t('access.grant.title', { user })"
    :submit="t('access.grant.submit')"
    :write="write"
  >
    <RoleInput v-model="chosen" :accounts="accounts" :without="own" :label="t('access.grant.role')" />
  </WriteDialog>
</template>
