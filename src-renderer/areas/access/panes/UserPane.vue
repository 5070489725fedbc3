<script setup lang="ts">
import { X } from '@lucide/vue';
import { type Accounts, ROOT, type User } from '@shared/contract/access';
import type { ConnectionRef } from '@shared/contract/base/connection-ref';
import type { Actions } from '../../../actions/use-actions';
import { writeRefusal } from '../../../connection/refusal';
import { t } from '../../../i18n/text';
import PlaceLink from '../../../navigation/PlaceLink.vue';
import { engine } from '../../../rpc/engine';
import { useLive } from '../../../rpc/live';
import UiIconButton from '../../../ui/buttons/UiIconButton.vue';
import UiSidePane from '../../../ui/UiSidePane.vue';
import { useOpenDialog } from '../dialogs/open-dialog';
import RevokeRole from '../dialogs/RevokeRole.vue';
import FirstRows from '../fields/FirstRows.vue';
import PermissionLine from '../fields/PermissionLine.vue';
import ActionButtons from './ActionButtons.vue';

/** A user's roles, and what they allow together. Remounted for each user. */
const { connection, accounts, user, actions } = defineProps<{
  connection: ConnectionRef;
  accounts: Accounts;
  user: User;
  actions: Actions<string>;
}>();
const emit = defineEmits<{ close: [] }>();
const open = useOpenDialog();
const { state: permitted } = useLive((signal) =>
  engine.access.permitted({ connection, user: user.name }, { signal }),
);

function refusalOf(role: string): string | null {
  const isNeeded = accounts.isAuthEnabled && user.name === ROOT && role === ROOT;
  return writeRefusal({ kind: 'root' }) ?? (isNeeded ? t('access.rootIsNeeded') : null);
}
</script>

<template>
  <UiSidePane :title="t('access.user.title', { name: user.name })" @close="emit('close')">
    <div class="flex min-h-0 flex-col gap-4 overflow-y-auto p-3">
      <div class="flex flex-wrap gap-2"><ActionButtons :items="actions.menu(user.name)" /></div>
      <FirstRows
        v-slot="{ row: role }"
        :title="t('access.user.has')"
        :rows="user.roles"
        :none="t('access.user.noRoles')"
      >
        <span class="min-w-0 flex-1">
          <PlaceLink area="access" :parts="{ role }" :title="t('access.role.title', { name: role })">{{
            role
          }}</PlaceLink>
        </span>
        <UiIconButton
          :icon="X"
          size="sm"
          :label="t('access.revoke.open', { role })"
          :refusal="refusalOf(role)"
          @click="open(RevokeRole, { accounts, user: user.name, role })"
        />
      </FirstRows>
      <div v-if="permitted">
        <FirstRows
          v-slot="{ row }"
          :title="t('access.user.can')"
          :rows="permitted"
          :none="t('access.user.canNothing')"
        >
          <PermissionLine :permission="row" />
        </FirstRows>
        <p v-if="user.roles.includes(ROOT)" class="pt-2 text-sm text-ink-muted">
          {{ t('access.role.rootText') }}
        </p>
        <p v-if="!accounts.isAuthEnabled" class="pt-2 text-sm text-ink-muted">{{ t('access.notYet') }}</p>
      </div>
    </div>
  </UiSidePane>
</template>
