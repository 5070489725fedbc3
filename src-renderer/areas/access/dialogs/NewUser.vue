<script setup lang="ts">
import type { Accounts } from '@shared/contract/access';
import type { ConnectionRef } from '@shared/contract/base/connection-ref';
import { computed, ref } from 'vue';
import { t } from '../../../i18n/text';
import { engine } from '../../../rpc/engine';
import UiField from '../../../ui/form/UiField.vue';
import UiSwitch from '../../../ui/form/UiSwitch.vue';
import UiTextInput from '../../../ui/form/UiTextInput.vue';
import { useAccessChoice } from '../accounts/choice';
import { userNameMistake } from '../fields/names';
import NewPassword from '../fields/NewPassword.vue';
import RoleInput from '../fields/RoleInput.vue';
import type { Write } from './write';
import WriteDialog from './WriteDialog.vue';

/** Adds a user, with a first role if one is chosen. */
const { connection, accounts } = defineProps<{
  connection: ConnectionRef;
  accounts: Accounts;
}>();
const open = defineModel<boolean>('open', { required: true });
const choice = useAccessChoice();
const typed = ref('');
const password = ref<string | null>(null);
const byCertificate = ref(false);
const role = ref<string | null>('');

const mistake = computed(() => userNameMistake(accounts, typed.value.trim(), !byCertificate.value));
const write = computed((): Write | null => {
  const [user, secret] = [typed.value.trim(), byCertificate.value ? null : password.value];
  if (user === '' || mistake.value !== null || role.value === null) return null;
  if (secret === null && !byCertificate.value) return null;
  const roles = role.value === '' ? [] : [role.value];
  return async (at, sender) => {
    await engine.access.addUser({ ...at, user, password: secret, roles }, sender);
    choice.show('user', user, connection);
  };
});
</script>

<template>
  <WriteDialog
    v-model:open="open"
    :connection="connection"
    :accounts="accounts"
    :title="t('access.user.newTitle')"
    :submit="t('access.user.add')"
    :write="write"
  >
    <UiField v-slot="field" :label="t('access.name')" :error="mistake">
      <UiTextInput v-bind="field" v-model="typed" />
    </UiField>
    <NewPassword v-if="!byCertificate" v-model="password" :label="t('access.password.label')" />
    <UiSwitch
      v-model="byCertificate"
      :label="t('access.user.noPassword')"
      :hint="t('access.user.noPasswordHint')"
    />
    <RoleInput v-model="role" :accounts="accounts" :label="t('access.user.firstRole')" />
  </WriteDialog>
</template>
