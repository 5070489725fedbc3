<script setup lang="ts">
import { computed, onScopeDispose, watch } from 'vue';
import { registerCommands } from '../../../actions/commands';
import { useConnection } from '../../../connection/current';
import { t } from '../../../i18n/text';
import { namesOf } from '../../../members/alarms';
import { useMembers } from '../../../members/members';
import { isOutOfReach } from '../../../members/remote-members';
import UiButton from '../../../ui/buttons/UiButton.vue';
import { useMembershipActions } from './actions';
import AddEndpoints from './AddEndpoints.vue';
import AddMember from './AddMember.vue';
import ChangeMember from './ChangeMember.vue';
import { useMembershipQuestion } from './question';

/** Says which members of a remote cluster are not asked, and holds the dialogs and commands about its members. */
const connection = useConnection();
const members = useMembers();
const question = useMembershipQuestion();
const actions = useMembershipActions();
registerCommands(() => actions.commands(t('members.title'), connection.remote));

const unknown = computed(() =>
  isOutOfReach(members) ? [] : (members.state?.health.members.filter(({ role }) => role === 'unknown') ?? []),
);
const asking = computed(() => question.asking);
const close = () => (question.asking = null);
watch(() => connection.remote?.id, close);
onScopeDispose(close);
</script>

<template>
  <template v-if="connection.remote">
    <div
      v-if="unknown.length > 0"
      class="mx-3 mb-2 flex shrink-0 flex-wrap items-center gap-x-3 gap-y-1 rounded-md border border-warn/35 bg-surface px-3 py-1.5"
    >
      <p class="min-w-0 flex-1 basis-64 break-words">
        <span class="font-medium">{{ t('membership.unasked.title', { members: namesOf(unknown) }) }}</span>
        <span class="ml-1 text-ink-muted">{{ t('membership.unasked.text', {}, unknown.length) }}</span>
      </p>
      <UiButton size="sm" @click="actions.run('endpoints', connection.remote)">
        {{ t('membership.endpoints.entry', {}, unknown.length) }}
      </UiButton>
    </div>
    <AddEndpoints v-if="asking?.about === 'endpoints'" :remote="connection.remote" @close="close" />
    <AddMember v-else-if="asking?.about === 'add'" :target="asking.target" :added="null" @close="close" />
    <AddMember
      v-else-if="asking?.about === 'flags'"
      :target="asking.target"
      :added="asking.member"
      @close="close"
    />
    <ChangeMember
      v-else-if="asking"
      :change="asking.about"
      :member="asking.member"
      :target="asking.target"
      :remote="connection.remote"
      @close="close"
    />
  </template>
</template>
