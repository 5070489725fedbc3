<script setup lang="ts">
import { type Accounts, type Permission, permissionKinds } from '@shared/contract/access';
import type { ConnectionRef } from '@shared/contract/base/connection-ref';
import { isSameRange } from '@shared/key-ranges';
import { computed, reactive } from 'vue';
import { t } from '../../../i18n/text';
import { engine } from '../../../rpc/engine';
import { rangeText } from '../../../i18n/range-text';
import { choice } from '../../../ui/form/choice';
import UiSegmented from '../../../ui/form/UiSegmented.vue';
import AffectedUsers from '../fields/AffectedUsers.vue';
import { readRange } from '../fields/range-form';
import RangeFields from '../fields/RangeFields.vue';
import { useRangeFormAt } from '../fields/tree-path';
import { permissionText } from '../accounts/words';
import type { Write } from './write';
import WriteDialog from './WriteDialog.vue';

/** Adds a permission to a role, or changes what `permission` allows. */
const { connection, accounts, role, permission } = defineProps<{
  connection: ConnectionRef;
  accounts: Accounts;
  role: string;
  permission?: Permission;
}>();
const open = defineModel<boolean>('open', { required: true });
const keys = useRangeFormAt(() => accounts, 'prefix');
const form = reactive({ access: permission?.access ?? 'read' });

const range = computed(() => {
  const read = readRange(keys.value);
  return permission ?? (read.ok ? read.range : null);
});
const replaced = computed(() => {
  const { permissions = [] } = accounts.roles.find(({ name }) => name === role) ?? {};
  return permissions.find((each) => range.value && isSameRange(each, range.value));
});
const write = computed((): Write | null => {
  const granted = range.value && { ...range.value, access: form.access };
  return (
    granted && ((at, sender) => engine.access.grantPermission({ ...at, role, permission: granted }, sender))
  );
});
</script>

<template>
  <WriteDialog
    v-model:open="open"
    :connection="connection"
    :accounts="accounts"
    :title="t(permission ? 'access.permission.changeTitle' : 'access.permission.addTitle', { role })"
    :submit="t('access.grant.submit')"
    :write="write"
  >
    <p v-if="permission" class="font-mono text-xs">{{ rangeText(permission) }}</p>
    <RangeFields v-else v-model="keys" :connection="connection" :namespace="accounts.namespace" />
    <UiSegmented
      class="self-start"
      v-bind="choice(form, 'access', permissionKinds, (kind) => t(`access.permission.kind.${kind}`))"
      :label="t('access.permission.allows')"
    />
    <p v-if="replaced" class="text-sm text-ink-muted">
      {{ t('access.permission.replaces', { permission: permissionText(replaced) }) }}
    </p>
    <AffectedUsers :accounts="accounts" :role="role" />
  </WriteDialog>
</template>
