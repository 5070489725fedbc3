<script setup lang="ts">
import { Pencil, X } from '@lucide/vue';
import { type Accounts, type Role, ROOT } from '@shared/contract/access';
import { computed } from 'vue';
import type { Actions } from '../../../actions/use-actions';
import { writeRefusal } from '../../../connection/refusal';
import { t } from '../../../i18n/text';
import PlaceLink from '../../../navigation/PlaceLink.vue';
import UiIconButton from '../../../ui/buttons/UiIconButton.vue';
import UiSidePane from '../../../ui/UiSidePane.vue';
import { useOpenDialog } from '../dialogs/open-dialog';
import PermissionDialog from '../dialogs/PermissionDialog.vue';
import RevokePermission from '../dialogs/RevokePermission.vue';
import FirstRows from '../fields/FirstRows.vue';
import PermissionLine from '../fields/PermissionLine.vue';
import { usersWith } from '../accounts/rows';
import { permissionText } from '../accounts/words';
import ActionButtons from './ActionButtons.vue';

/** A role's permissions, and the users who have it. */
const { accounts, role, actions } = defineProps<{
  accounts: Accounts;
  role: Role;
  actions: Actions<string>;
}>();
const emit = defineEmits<{ close: [] }>();
const open = useOpenDialog();
const users = computed(() => usersWith(accounts, role.name));
const refusal = computed(() => writeRefusal({ kind: 'root' }));
</script>

<template>
  <UiSidePane :title="t('access.role.title', { name: role.name })" @close="emit('close')">
    <div class="flex min-h-0 flex-col gap-4 overflow-y-auto p-3">
      <div class="flex flex-wrap gap-2"><ActionButtons :items="actions.menu(role.name)" /></div>
      <FirstRows
        v-slot="{ row: permission }"
        :title="t('access.role.has')"
        :rows="role.permissions"
        :none="t(role.name === ROOT ? 'access.role.rootText' : 'access.role.noPermissions')"
      >
        <PermissionLine :permission="permission" />
        <UiIconButton
          :icon="Pencil"
          size="sm"
          :label="t('access.permission.change', { permission: permissionText(permission) })"
          :refusal="refusal"
          @click="open(PermissionDialog, { accounts, role: role.name, permission })"
        />
        <UiIconButton
          :icon="X"
          size="sm"
          :label="t('access.permission.revoke', { permission: permissionText(permission) })"
          :refusal="refusal"
          @click="open(RevokePermission, { accounts, role: role.name, permission })"
        />
      </FirstRows>
      <FirstRows
        v-slot="{ row: user }"
        :title="t('access.role.users')"
        :rows="users"
        :none="t('access.role.noUsers')"
      >
        <PlaceLink area="access" :parts="{ user }" :title="t('access.user.title', { name: user })">{{
          user
        }}</PlaceLink>
      </FirstRows>
    </div>
  </UiSidePane>
</template>
