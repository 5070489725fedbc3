<script setup lang="ts">
import { type MembersState, NO_MEMBER, onePerMember, votersOf } from '@shared/contract/members';
import { refusesDeletionsWhenFull } from '@shared/etcd/known-bugs';
import { defragmentOrder, fullestOf, gainOf } from '@shared/etcd/space';
import { computed, ref, watch } from 'vue';
import { runCommand } from '../../../actions/commands';
import { usePendingActions } from '../../../actions/pending-actions';
import ClusterLine from '../../../connection/ClusterLine.vue';
import { useConnection } from '../../../connection/current';
import { writeRefusal } from '../../../connection/refusal';
import { inTurn } from '../../../i18n/list';
import { t } from '../../../i18n/text';
import { alarmsOf, hiddenAlarmsOf, namesOf } from '../../../members/alarms';
import { useHashComparison } from '../../../members/hashes';
import { useMaintenanceJob } from '../../../jobs/maintenance-job';
import { hasKnownQuota, useStorage } from '../../../members/storage';
import { engine } from '../../../rpc/engine';
import { asConfirmed } from '../../../rpc/wire';
import UiBanner from '../../../ui/UiBanner.vue';
import UiButton from '../../../ui/buttons/UiButton.vue';
import UiConfirm from '../../../ui/overlays/UiConfirm.vue';
import { showToast } from '../../../ui/overlays/toast';
import { formatBytes } from '../../../words/format';
import AlarmStep from './AlarmStep.vue';
import { useTakenSteps } from './taken-steps';

/** The alarms of a cluster: which members raised them, what to do in which order, and what of that is done already. */
const { state } = defineProps<{ state: MembersState | null }>();
const connection = useConnection();
const underWay = usePendingActions();
const steps = useTakenSteps();
const { taken } = steps;
/** It belongs to the cluster where it began. */
const disarming = computed(() => `alarm ${steps.subject} disarm`);
const isDisarming = computed(() => underWay.busy(disarming.value));

const kindOfConnection = computed(() => connection.ref?.kind ?? 'remote');
const alarms = computed(() => alarmsOf(state));
const noSpace = computed(() => alarms.value.filter(({ alarm }) => alarm.kind === 'nospace'));
const corrupt = computed(() => alarms.value.filter(({ alarm }) => alarm.kind === 'corrupt'));

const members = computed(() =>
  onePerMember(
    (state?.rows ?? []).flatMap(({ name, status, failure }) =>
      status && !failure ? { name, ...status } : [],
    ),
  ),
);
const storage = useStorage();
const latest = useMaintenanceJob();
const spaces = computed(() => storage.state?.members ?? []);

const voters = computed(() => members.value.filter(({ isLearner }) => !isLearner));
/**
 * Includes the members that no endpoint leads to. One that never started has no name, and no database. One that is joining gets
 * the leader's database, and Quorate promotes it.
 */
const started = computed(() => {
  const joining =
    connection.cluster?.nodes.filter(({ joins }) => joins === 'voter').map(({ name }) => name) ?? [];
  return (
    state?.list?.filter(({ name, node }) => name !== '' && !joining.some((each) => each === node)) ??
    members.value
  );
});
/** The list is read less often than the status, so it can still call a promoted member a learner. */
const learners = computed(() =>
  started.value.filter(
    ({ isLearner, memberId }) => isLearner && voters.value.every((each) => each.memberId !== memberId),
  ),
);

/** The members that do not answer, or that no endpoint leads to. */
const silent = computed(() =>
  started.value.filter(({ memberId }) => members.value.every((each) => each.memberId !== memberId)),
);
const unreached = computed(() => silent.value.filter(({ isLearner }) => !isLearner));
/** Whether all members that a CORRUPT alarm names have left the cluster. */
const hasLeft = computed(() =>
  state?.list?.every(({ memberId }) => corrupt.value.every(({ alarm }) => alarm.memberId !== memberId)),
);
const isUnnamed = computed(() => corrupt.value.some(({ alarm }) => alarm.memberId === NO_MEMBER));
const corruptWords = computed(() => {
  const named = { members: namesOf(corrupt.value) };
  if (isUnnamed.value)
    return { title: t('members.alarm.corruptUnnamed'), text: t('members.alarm.corruptUnnamedText') };
  if (!hasLeft.value && state?.list?.length === 1)
    return { title: t('members.alarm.corruptAlone', named), text: t('members.alarm.corruptAloneText') };
  if (!hasLeft.value && votersOf(state)?.length === 1) {
    const choose = t(`members.hashes.choose.${kindOfConnection.value}`);
    return {
      title: t('members.alarm.corrupt', named),
      text: inTurn([t('members.alarm.corruptOneVoter'), choose]),
    };
  }
  return {
    title: t('members.alarm.corrupt', named),
    text: t(hasLeft.value ? 'members.alarm.corruptLeft' : 'members.alarm.corruptText'),
  };
});
const noSpaceText = computed(() => {
  const version = members.value.map((each) => each.version).find(refusesDeletionsWhenFull);
  return version ? t('members.alarm.noSpaceTextOfOld', { version }) : t('members.alarm.noSpaceText');
});
/** Whether every database is at most half full, as after a defragmentation or with a larger quota. An alarm outlasts its cause. */
const hasRoom = computed(() => {
  const isHalfEmpty = ({ memberId }: { readonly memberId: string }) =>
    spaces.value.some(
      (each) =>
        each.memberId === memberId &&
        (each.quotaSource === 'off' || (hasKnownQuota(each) && 2 * each.size <= each.quota)),
    );
  return corrupt.value.length === 0 && Boolean(state?.list) && started.value.every(isHalfEmpty);
});
const space = computed(() => {
  const fullest = fullestOf(spaces.value);
  if (!fullest) return '';
  const inUse = formatBytes(fullest.inUse);
  // The quota of another member would contradict the alarm.
  const isOfSilent = noSpace.value.some(({ alarm }) =>
    silent.value.some((each) => each.memberId === alarm.memberId),
  );
  if (!hasKnownQuota(fullest) || isOfSilent) return t('members.alarm.inUse', { inUse });
  return t('members.alarm.inUseOf', { inUse, quota: formatBytes(fullest.quota) });
});
/** A compaction that kept history, and left a database more than half full, has not done its part. */
const freedTooLittle = computed(
  () =>
    taken.has('compact') &&
    steps.keptHistory &&
    spaces.value.some((each) => 2 * each.inUse > (hasKnownQuota(each) ? each.quota : each.size)),
);
const gain = computed(() =>
  t('storage.defragment.gain', { gain: formatBytes(gainOf(defragmentOrder(spaces.value))) }),
);

const asksToDisarm = ref(false);
// The question is about the cluster and the alarm that were shown.
watch([() => steps.subject, () => corrupt.value.length > 0], () => (asksToDisarm.value = false));
/** A proxy passes each call to any member, and without the list nobody knows what a majority is. */
const canCompare = computed(
  () => !state?.isProxied && (votersOf(state)?.length ?? 0) > 1 && voters.value.length > 0,
);
const hashes = useHashComparison(() => [
  steps.subject,
  corrupt.value.length > 0,
  votersOf(state)?.map(({ memberId }) => memberId),
]);
const verdict = computed(() => {
  const found = hashes.verdict.value;
  return found && inTurn([found.text, ...(found.kind === 'agree' ? [t('members.alarm.thenDisarm')] : [])]);
});
const refusal = computed(() => writeRefusal({ kind: 'root' }));
/** Without a dialog of its own, a connection that confirms each write asks about the first alarm, and that answer holds for all. */
function disarm({ isConfirmed = false } = {}): void {
  const raised = alarms.value.map(({ alarm }) => alarm);
  if (!connection.ref) return;
  const to = { connection: connection.ref, clusterId: members.value[0]?.clusterId };
  void underWay.run(disarming.value, async () => {
    for (const [at, alarm] of raised.entries())
      await engine.members.disarm({ ...to, alarm }, isConfirmed || at > 0 ? asConfirmed() : {});
    await engine.members.refresh({ connection: to.connection });
    showToast({ tone: 'ok', title: t('members.alarm.disarmed', {}, raised.length) });
  });
}
</script>

<template>
  <UiBanner
    v-for="kind in hiddenAlarmsOf(state)"
    :key="kind"
    class="mx-3 mb-2 shrink-0"
    tone="danger"
    :title="t(`local.trouble.alarm-${kind}.what`)"
    :text="t('members.alarm.hiddenText')"
  />
  <div v-if="alarms.length > 0" class="flex shrink-0 flex-col gap-2 px-3 pb-2">
    <UiBanner v-if="corrupt.length > 0" tone="danger" :title="corruptWords.title" :text="corruptWords.text">
      <p v-if="verdict" class="mt-1.5 font-medium break-words">{{ verdict }}</p>
      <template #actions>
        <UiButton
          v-if="canCompare"
          size="sm"
          variant="primary"
          :busy="hashes.isBusy.value"
          @click="hashes.compare"
        >
          {{ t('members.hashes.compare') }}
        </UiButton>
        <UiButton size="sm" :busy="isDisarming" :refusal="refusal" @click="asksToDisarm = true">{{
          t('members.alarm.disarm')
        }}</UiButton>
      </template>
    </UiBanner>
    <UiBanner
      v-if="noSpace.length > 0 && hasRoom"
      tone="danger"
      :title="t('members.alarm.hasRoom')"
      :text="t('members.alarm.hasRoomText', { space })"
    >
      <template #actions>
        <UiButton size="sm" variant="primary" :busy="isDisarming" :refusal="refusal" @click="disarm()">{{
          t('members.alarm.disarm')
        }}</UiButton>
      </template>
    </UiBanner>
    <UiBanner
      v-else-if="noSpace.length > 0"
      tone="danger"
      :title="t('members.alarm.noSpace', { members: namesOf(noSpace) }, noSpace.length)"
      :text="noSpaceText"
    >
      <ol
        class="-mx-1 mt-0.5 flex max-h-[calc(var(--window-height)*0.3)] flex-col gap-1.5 overflow-y-auto p-1"
      >
        <AlarmStep
          :text="t(freedTooLittle ? 'members.alarm.keepLessStep' : 'members.alarm.compactStep')"
          :detail="space"
          :is-taken="taken.has('compact') && !freedTooLittle"
        >
          <UiButton
            size="sm"
            :busy="latest.runs('compact')"
            :refusal="refusal"
            @click="runCommand('storage.compact')"
          >
            {{ t('storage.compact.open') }}
          </UiButton>
        </AlarmStep>
        <AlarmStep
          :text="t('members.alarm.defragmentStep')"
          :detail="gain"
          :is-taken="taken.has('defragment')"
        >
          <UiButton
            size="sm"
            :busy="latest.runs('defragment')"
            :refusal="refusal"
            @click="runCommand('storage.defragment')"
          >
            {{ t('storage.defragment.open') }}
          </UiButton>
        </AlarmStep>
        <AlarmStep v-if="!state?.list" :text="t('members.alarm.unlistedStep')" />
        <AlarmStep
          v-else-if="unreached.length > 0"
          :text="t('members.alarm.unreachedStep', { members: namesOf(unreached) })"
        />
        <AlarmStep
          v-if="learners.length > 0"
          :text="t('members.alarm.learnerStep', { members: namesOf(learners) })"
        />
        <AlarmStep v-if="corrupt.length > 0" :text="t('members.alarm.corruptFirst')" />
        <AlarmStep
          v-else
          :text="t('members.alarm.disarmStep')"
          :detail="t(`members.alarm.moreSpace.${kindOfConnection}`)"
        >
          <UiButton size="sm" :busy="isDisarming" :refusal="refusal" @click="disarm()">
            {{ t('members.alarm.disarm') }}
          </UiButton>
        </AlarmStep>
      </ol>
    </UiBanner>
    <UiConfirm
      v-model:open="asksToDisarm"
      :title="t('members.alarm.disarmTitle', { name: connection.name })"
      :text="t('members.alarm.disarmText')"
      :submit="t('members.alarm.disarm')"
      @confirm="disarm({ isConfirmed: true })"
      ><ClusterLine v-if="connection.ref" class="mt-3" :connection="connection.ref"
    /></UiConfirm>
  </div>
</template>
