<script setup lang="ts">
import { type Accounts, ROOT } from '@shared/contract/access';
import type { ConnectionRef } from '@shared/contract/base/connection-ref';
import { computed, ref } from 'vue';
import { t } from '../../../i18n/text';
import { engine } from '../../../rpc/engine';
import UiField from '../../../ui/form/UiField.vue';
import UiPasswordInput from '../../../ui/form/UiPasswordInput.vue';
import UiSwitch from '../../../ui/form/UiSwitch.vue';
import UiBanner from '../../../ui/UiBanner.vue';
import MemoryOnly from '../fields/MemoryOnly.vue';
import NewPassword from '../fields/NewPassword.vue';
import type { Write } from './write';
import WriteDialog from './WriteDialog.vue';

/** Turns authentication on, and settles who the connection is afterwards. */
const { connection, accounts } = defineProps<{
  connection: ConnectionRef;
  accounts: Accounts;
}>();
const open = defineModel<boolean>('open', { required: true });
const hasRoot = accounts.users.some(({ name }) => name === ROOT);
const mayStay =
  hasRoot && accounts.users.some(({ name, roles }) => name === accounts.self && roles.includes(ROOT));
const stays = ref(mayStay);
const present = ref('');
const created = ref<string | null>(null);

const write = computed((): Write | null => {
  const typed = hasRoot ? present.value : (created.value ?? '');
  if (!stays.value && typed === '') return null;
  const rootPassword = stays.value ? null : typed;
  return (at, sender) => engine.access.enableAuth({ ...at, rootPassword }, sender);
});
</script>

<template>
  <WriteDialog
    v-model:open="open"
    :connection="connection"
    :accounts="accounts"
    :title="t('access.enable.title')"
    :submit="t('access.enable.submit')"
    :write="write"
  >
    <UiBanner tone="warn" :title="t('access.enable.warning')" :text="t('access.enable.warningText')" />
    <UiSwitch
      v-if="mayStay"
      v-model="stays"
      :label="t('access.enable.stay', { name: accounts.self ?? '' })"
    />
    <template v-if="!hasRoot">
      <p>{{ t('access.enable.makesRoot') }}</p>
      <NewPassword v-model="created" :label="t('access.enable.password')" />
    </template>
    <UiField
      v-else-if="!stays"
      v-slot="field"
      :label="t('access.enable.password')"
      :hint="t('access.enable.asRoot')"
    >
      <UiPasswordInput v-bind="field" v-model="present" />
    </UiField>
    <p v-if="hasRoot" class="text-sm text-ink-muted">{{ t('access.enable.tried') }}</p>
    <MemoryOnly v-if="!stays" :connection="connection" />
  </WriteDialog>
</template>
