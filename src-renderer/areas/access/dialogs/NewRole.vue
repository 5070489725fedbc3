<script setup lang="ts">
import type { Accounts } from '@shared/contract/access';
import type { ConnectionRef } from '@shared/contract/base/connection-ref';
import { computed, ref } from 'vue';
import { t } from '../../../i18n/text';
import { engine } from '../../../rpc/engine';
import UiField from '../../../ui/form/UiField.vue';
import UiTextInput from '../../../ui/form/UiTextInput.vue';
import { useAccessChoice } from '../accounts/choice';
import { roleNameMistake } from '../fields/names';
import type { Write } from './write';
import WriteDialog from './WriteDialog.vue';

/** Adds a role without permissions, and opens it. */
const { connection, accounts } = defineProps<{
  connection: ConnectionRef;
  accounts: Accounts;
}>();
const open = defineModel<boolean>('open', { required: true });
const choice = useAccessChoice();
const typed = ref('');

const mistake = computed(() => roleNameMistake(accounts, typed.value.trim()));
const write = computed((): Write | null => {
  const role = typed.value.trim();
  if (role === '' || mistake.value !== null) return null;
  return async (at, sender) => {
    await engine.access.addRole({ ...at, role }, sender);
    choice.show('role', role, connection);
  };
});
</script>

<template>
  <WriteDialog
    v-model:open="open"
    :connection="connection"
    :accounts="accounts"
    :title="t('access.role.newTitle')"
    :submit="t('access.role.add')"
    :write="write"
  >
    <UiField v-slot="field" :label="t('access.name')" :error="mistake">
      <UiTextInput v-bind="field" v-model="typed" />
    </UiField>
  </WriteDialog>
</template>
