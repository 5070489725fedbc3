<script setup lang="ts">
import { type Accounts, ROOT } from '@shared/contract/access';
import type { ConnectionRef } from '@shared/contract/base/connection-ref';
import { t } from '../../../i18n/text';
import { engine } from '../../../rpc/engine';
import UiBanner from '../../../ui/UiBanner.vue';
import type { Write } from './write';
import WriteDialog from './WriteDialog.vue';

/** Asks before a user loses a role, and warns when that is the role root of the connection's own user. */
const { connection, accounts, user, role } = defineProps<{
  connection: ConnectionRef;
  accounts: Accounts;
  user: string;
  role: string;
}>();
const open = defineModel<boolean>('open', { required: true });
const givesUpRoot = accounts.isAuthEnabled && user === accounts.self && role === ROOT;
const write: Write = (at, sender) => engine.access.revokeRole({ ...at, user, role, givesUpRoot }, sender);
</script>

<template>
  <WriteDialog
    v-model:open="open"
    :connection="connection"
    :accounts="accounts"
    destroys
    :title="t('access.revoke.title', { user, role })"
    :submit="t(givesUpRoot ? 'access.revoke.giveUp' : 'access.revoke.submit')"
    :write="write"
  >
    <UiBanner
      v-if="givesUpRoot"
      tone="warn"
      :title="t('access.revoke.own', { user })"
      :text="t('access.revoke.ownText')"
    />
    <p v-else>{{ t('access.revoke.text') }}</p>
  </WriteDialog>
</template>
