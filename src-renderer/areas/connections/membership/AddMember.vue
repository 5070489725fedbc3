<script setup lang="ts">
import { Copy } from '@lucide/vue';
import { votersOf } from '@shared/contract/members';
import { memberName } from '@shared/contract/membership';
import * as v from 'valibot';
import { computed, ref, shallowRef, useId } from 'vue';
import { useAttempt } from '../../../actions/attempt';
import ClusterLine from '../../../connection/ClusterLine.vue';
import { useConnection } from '../../../connection/current';
import { inTurn } from '../../../i18n/list';
import { t } from '../../../i18n/text';
import { useMembers } from '../../../members/members';
import { quorumWords } from '../../../members/quorum-words';
import type { RemoteMember } from '../../../members/remote-members';
import { engine } from '../../../rpc/engine';
import { asConfirmed } from '../../../rpc/wire';
import UiButton from '../../../ui/buttons/UiButton.vue';
import UiField from '../../../ui/form/UiField.vue';
import UiTextInput from '../../../ui/form/UiTextInput.vue';
import UiDialog from '../../../ui/overlays/UiDialog.vue';
import UiDialogCancel from '../../../ui/overlays/UiDialogCancel.vue';
import UiFailure from '../../../ui/UiFailure.vue';
import { copyAnnounced } from '../../../words/announce';
import { sameQuorumText } from './change-words';
import { peerUrlsIn } from './peer-urls';
import PeerUrlsField from './PeerUrlsField.vue';
import type { Target } from './question';

/** Adds a learner to a remote cluster, and shows the flags to start it with. For one that is `added` already, it only shows them. */
const { target, added } = defineProps<{ target: Target; added: RemoteMember | null }>();
const emit = defineEmits<{ close: [] }>();
const connection = useConnection();
const members = useMembers();
const { busy, error, attempt } = useAttempt();
const form = useId();

const [name, urls, isChecked] = [ref(''), ref(''), ref(false)];
const flags = shallowRef<readonly string[] | null>(null);
const nameError = computed(() => {
  if (!v.is(memberName, name.value.trim())) return t('membership.field.nameInvalid');
  const isTaken = members.state?.list?.some((member) => member.name === name.value.trim());
  return isTaken ? t('membership.field.nameTaken') : null;
});
const effect = computed(() => {
  const voters = votersOf(members.state)?.length ?? 0;
  const { quorum, even } = quorumWords(voters + 1);
  return inTurn([sameQuorumText(voters), t('membership.add.promoted', { quorum }), ...(even ? [even] : [])]);
});
const hasLearner = computed(() => members.state?.list?.some(({ isLearner }) => isLearner));
const title = computed(() =>
  added || flags.value ? t('membership.flags.title') : t('membership.add.title', { name: connection.name }),
);

function submit(): void {
  isChecked.value = true;
  const [named, peerUrls] = [{ ...target, name: name.value.trim() }, peerUrlsIn(urls.value)];
  if (nameError.value) return;
  void attempt(async () => {
    if (added) flags.value = await engine.members.startFlags({ ...named, memberId: added.id });
    else if (peerUrls) flags.value = (await engine.members.add({ ...named, peerUrls }, asConfirmed())).flags;
  });
}
const copy = () => copyAnnounced(flags.value?.join(' ') ?? '', t('membership.flags.copied'));
</script>

<template>
  <UiDialog open :title="title" @update:open="emit('close')">
    <div v-if="flags" class="flex flex-col gap-3">
      <p role="status">{{ t('membership.flags.text') }}</p>
      <ul
        class="rounded-md border border-line bg-sunken px-2 py-1.5 font-mono text-xs break-all select-text"
        :aria-label="t('membership.flags.label')"
      >
        <li v-for="flag in flags" :key="flag">{{ flag }}</li>
      </ul>
    </div>
    <form v-else :id="form" class="flex flex-col gap-3" @submit.prevent="submit">
      <ClusterLine :connection="target.connection" />
      <p v-if="!added">{{ t('membership.add.text') }}</p>
      <UiField v-slot="field" :label="t('membership.field.name')" :error="isChecked ? nameError : null">
        <UiTextInput v-bind="field" v-model="name" />
      </UiField>
      <template v-if="!added">
        <PeerUrlsField v-model="urls" :is-checked="isChecked" />
        <p>{{ effect }}</p>
        <p v-if="hasLearner && !busy" class="text-warn">{{ t('membership.add.hasLearner') }}</p>
        <p v-if="busy" class="text-xs text-ink-faint" role="status">{{ t('membership.waits') }}</p>
      </template>
      <UiFailure v-if="error !== null" :error="error" />
    </form>
    <template #footer>
      <UiDialogCancel :sent="busy && !added" :ended="flags !== null" @leave="emit('close')" />
      <UiButton v-if="flags" variant="primary" :icon="Copy" @click="copy">{{
        t('membership.flags.copy')
      }}</UiButton>
      <UiButton v-else variant="primary" type="submit" :form="form" :busy="busy">
        {{ t(added ? 'membership.flags.show' : 'membership.add.submit') }}
      </UiButton>
    </template>
  </UiDialog>
</template>
