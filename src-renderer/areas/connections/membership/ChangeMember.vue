<script setup lang="ts">
import type { RemoteConnection } from '@shared/contract/connections';
import type { MemberChange } from '@shared/health/quorum-effect';
import { computed, ref, useId } from 'vue';
import { useAttempt } from '../../../actions/attempt';
import ClusterLine from '../../../connection/ClusterLine.vue';
import { t } from '../../../i18n/text';
import { useMembers } from '../../../members/members';
import type { RemoteMember } from '../../../members/remote-members';
import { engine } from '../../../rpc/engine';
import { asConfirmed } from '../../../rpc/wire';
import UiButton from '../../../ui/buttons/UiButton.vue';
import { showToast } from '../../../ui/overlays/toast';
import UiDialog from '../../../ui/overlays/UiDialog.vue';
import UiDialogCancel from '../../../ui/overlays/UiDialogCancel.vue';
import UiFailure from '../../../ui/UiFailure.vue';
import { announceFailure } from '../../../words/announce';
import { saveEndpoints } from '../../../connection/save-endpoints';
import { changeWords, type ChangeWords } from './change-words';
import { peerUrlsIn } from './peer-urls';
import PeerUrlsField from './PeerUrlsField.vue';
import type { Target } from './question';

/** Asks before a member of a remote cluster is changed, and says what that does to the quorum. */
const { change, member, target, remote } = defineProps<{
  change: MemberChange;
  member: RemoteMember;
  target: Target;
  remote: RemoteConnection;
}>();
const emit = defineEmits<{ close: [] }>();
const members = useMembers();
const { busy, error, attempt, isClosed } = useAttempt();
const form = useId();

const texts = computed(() => (change === 'moveLeader' ? 'lead' : change));
const urls = ref(member.listed?.peerUrls.join(', ') ?? '');
const isChecked = ref(false);
/** They follow the cluster, but not through the change itself. */
const words = computed<ChangeWords | null>((before = null) =>
  busy.value || !members.state?.list ? before : changeWords(change, member, members.state, remote.endpoints),
);

function submit(): void {
  isChecked.value = true;
  const [to, peerUrls] = [
    { ...target, memberId: member.id },
    change === 'update' ? peerUrlsIn(urls.value) : [],
  ];
  if (!peerUrls) return;
  void attempt(async () => {
    if (change === 'update') await engine.members.update({ ...to, peerUrls }, asConfirmed());
    else await engine.members[change](to, asConfirmed());
    if (change === 'remove') await dropEndpoints().catch(announceFailure);
    showToast({ tone: 'ok', title: t(`membership.${texts.value}.done`, { member: member.name }) });
    if (!isClosed()) emit('close');
  });
}

async function dropEndpoints(): Promise<void> {
  const left = remote.endpoints.filter((endpoint) => !member.endpoints.includes(endpoint));
  if (left.length > 0 && left.length < remote.endpoints.length) await saveEndpoints(remote, left);
}
</script>

<template>
  <UiDialog
    open
    size="sm"
    :title="t(`membership.${texts}.title`, { member: member.name })"
    @update:open="emit('close')"
  >
    <form :id="form" class="flex flex-col gap-3" @submit.prevent="submit">
      <ClusterLine :connection="target.connection" />
      <p>{{ t(`membership.${texts}.text`) }}</p>
      <PeerUrlsField v-if="change === 'update'" v-model="urls" :is-checked="isChecked" />
      <p v-for="fact in words?.facts" :key="fact">{{ fact }}</p>
      <p v-for="warning in words?.warnings" :key="warning" class="text-warn">{{ warning }}</p>
      <UiFailure v-if="error !== null" :error="error" />
    </form>
    <template #footer>
      <UiDialogCancel :sent="busy" @leave="emit('close')" />
      <UiButton
        :variant="change === 'remove' ? 'danger' : 'primary'"
        type="submit"
        :form="form"
        :disabled="words?.isRefused"
        :busy="busy"
      >
        {{ t(`membership.${texts}.submit`) }}
      </UiButton>
    </template>
  </UiDialog>
</template>
