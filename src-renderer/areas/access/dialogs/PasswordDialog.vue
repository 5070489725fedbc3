<script setup lang="ts">
import type { Accounts } from '@shared/contract/access';
import type { ConnectionRef } from '@shared/contract/base/connection-ref';
import { computed, ref } from 'vue';
import { t } from '../../../i18n/text';
import { engine } from '../../../rpc/engine';
import { showToast } from '../../../ui/overlays/toast';
import MemoryOnly from '../fields/MemoryOnly.vue';
import NewPassword from '../fields/NewPassword.vue';
import type { Write } from './write';
import WriteDialog from './WriteDialog.vue';

/** Changes a user's password. */
const { connection, accounts, user } = defineProps<{
  connection: ConnectionRef;
  accounts: Accounts;
  user: string;
}>();
const open = defineModel<boolean>('open', { required: true });
const typed = ref<string | null>(null);
const write = computed((): Write | null => {
  const password = typed.value;
  if (password === null) return null;
  return async (at, sender) => {
    await engine.access.setPassword({ ...at, user, password }, sender);
    showToast({ tone: 'ok', title: t('access.password.done', { user }) });
  };
});
</script>

<template>
  <WriteDialog
    v-model:open="open"
    :connection="connection"
    :accounts="accounts"
    :title="t('access.password.title', { user })"
    :submit="t('access.password.submit')"
    :write="write"
  >
    <p>{{ t(user === accounts.self ? 'access.password.ownText' : 'access.password.text') }}</p>
    <NewPassword v-model="typed" :label="t('access.password.new')" />
    <MemoryOnly v-if="user === accounts.self" :connection="connection" />
  </WriteDialog>
</template>
