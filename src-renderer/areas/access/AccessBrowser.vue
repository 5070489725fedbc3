<script setup lang="ts">
import { RefreshCw } from '@lucide/vue';
import type { ConnectionRef } from '@shared/contract/base/connection-ref';
import { computed, ref, useTemplateRef } from 'vue';
import { useAttempt } from '../../actions/attempt';
import { registerCommands } from '../../actions/commands';
import { t } from '../../i18n/text';
import { useStoppedCluster } from '../../members/stopped';
import StoppedCluster from '../../members/StoppedCluster.vue';
import { engine } from '../../rpc/engine';
import UiIconButton from '../../ui/buttons/UiIconButton.vue';
import UiSearchInput from '../../ui/form/UiSearchInput.vue';
import UiBadge from '../../ui/UiBadge.vue';
import UiBanner from '../../ui/UiBanner.vue';
import UiFailure from '../../ui/UiFailure.vue';
import UiTabs from '../../ui/UiTabs.vue';
import { formatNumber } from '../../words/format';
import { useAccessActions } from './access-actions';
import AccountList from './AccountList.vue';
import { useAccounts } from './accounts/accounts';
import { accountKinds, useAccessChoice } from './accounts/choice';
import { provideDialogs } from './dialogs/open-dialog';
import ActionButtons from './panes/ActionButtons.vue';
import RolePane from './panes/RolePane.vue';
import UserPane from './panes/UserPane.vue';

/** Whether authentication is on, the users or the roles, and the details of the chosen one. Remounted for each connection. */
const { connection } = defineProps<{ connection: ConnectionRef }>();
const stopped = useStoppedCluster();
const { accounts, trouble } = useAccounts(connection);
const choice = useAccessChoice();
const { asked, open } = provideDialogs();
const actions = useAccessActions(() => accounts.value, open);
const search = ref('');
const searchField = useTemplateRef<{ readonly focus: () => void }>('searchField');
const { busy, error, attempt } = useAttempt();
const refresh = () => void attempt(() => engine.access.refresh({ connection }));

const whoActs = computed(() =>
  accounts.value?.isAuthEnabled
    ? t('access.signedIn', { name: accounts.value.self ?? '' })
    : t('access.offText'),
);
const tabs = computed(() =>
  accountKinds.map((id) => ({
    id,
    label: t(`access.${id}.tab`, { n: formatNumber(accounts.value?.[`${id}s`].length ?? 0) }),
  })),
);
function showTab(id: string): void {
  search.value = '';
  choice.show(id === 'role' ? 'role' : 'user', null);
}
const user = computed(() => accounts.value?.users.find(({ name }) => name === choice.name));
const role = computed(() => accounts.value?.roles.find(({ name }) => name === choice.name));

registerCommands(() => {
  const group = t('access.title');
  const chosen = choice.kind === 'user' ? user.value : role.value;
  return [
    {
      id: 'access.find',
      group,
      title: t('access.search'),
      shortcut: 'Mod+F',
      run: () => searchField.value?.focus(),
    },
    ...actions.cluster.commands(group, accounts.value),
    ...actions[choice.kind].commands(group, chosen?.name ?? null),
  ];
});
</script>

<template>
  <div class="flex h-full min-h-0 flex-col bg-canvas">
    <div
      role="toolbar"
      :aria-label="t('access.title')"
      class="flex min-h-10 flex-wrap items-center gap-2 border-b border-line px-3 py-1.5"
    >
      <h1 class="text-base font-semibold">{{ t('access.title') }}</h1>
      <template v-if="accounts && !stopped">
        <UiBadge :tone="accounts.isAuthEnabled ? 'ok' : 'warn'" role="status">{{
          t(accounts.isAuthEnabled ? 'access.isOn' : 'access.isOff')
        }}</UiBadge>
        <span class="w-0 flex-1 truncate text-sm text-ink-muted" :data-hint="whoActs">{{ whoActs }}</span>
        <ActionButtons :items="actions.cluster.menu(accounts, ['holders', 'service', 'enable', 'disable'])" />
      </template>
      <UiIconButton
        class="ml-auto"
        :icon="RefreshCw"
        :label="t('access.refresh')"
        :busy="busy"
        @click="refresh"
      />
    </div>
    <StoppedCluster v-if="stopped" class="m-3" :cluster="stopped" />
    <template v-else>
      <UiFailure v-if="trouble ?? error" class="m-3" tone="warn" :error="trouble ?? error" />
      <p v-else-if="!accounts" class="p-3 text-ink-muted" role="status">{{ t('access.loading') }}</p>
      <UiBanner v-else-if="!accounts.isComplete" class="m-3" tone="info" :title="t('access.onlyOwn')" />
      <div v-if="accounts" class="flex min-h-0 flex-1">
        <UiTabs
          class="min-w-0"
          :model-value="choice.kind"
          :tabs="tabs"
          :label="t('access.lists')"
          @update:model-value="showTab"
        >
          <template #end>
            <UiSearchInput
              ref="searchField"
              v-model="search"
              class="w-48 min-w-16 shrink"
              :label="t('access.search')"
              :placeholder="t('access.searchHint')"
            />
            <ActionButtons
              :items="actions.cluster.menu(accounts, [choice.kind === 'user' ? 'newUser' : 'newRole'])"
            />
          </template>
          <template v-for="kind in accountKinds" :key="kind" #[kind]>
            <AccountList
              :kind="kind"
              :accounts="accounts"
              :search="search"
              :actions="actions[kind]"
              @type="searchField?.focus()"
            />
          </template>
        </UiTabs>
        <UserPane
          v-if="choice.kind === 'user' && user"
          :key="user.name"
          class="w-[42%] max-w-[520px] min-w-72"
          :connection="connection"
          :accounts="accounts"
          :user="user"
          :actions="actions.user"
          @close="choice.show('user', null)"
        />
        <RolePane
          v-else-if="choice.kind === 'role' && role"
          :key="role.name"
          class="w-[42%] max-w-[520px] min-w-72"
          :accounts="accounts"
          :role="role"
          :actions="actions.role"
          @close="choice.show('role', null)"
        />
      </div>
    </template>
    <component
      :is="asked.dialog"
      v-if="asked"
      v-bind="asked.props"
      open
      :connection="connection"
      @update:open="asked = null"
    />
  </div>
</template>
