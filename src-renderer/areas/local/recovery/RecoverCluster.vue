<script setup lang="ts">
import type { Cluster, SavedEntry } from '@shared/contract/local';
import { awaitsDowngrade, raisedAlarms } from '@shared/contract/members';
import { holdsData, isAlive, isDataDamaged, isDataGone } from '@shared/local/running';
import { actsAsRoot } from '@shared/contract/local-security';
import { computed, ref, shallowRef, watch } from 'vue';
import { t } from '../../../i18n/text';
import UnfinishedJobs from '../../../jobs/UnfinishedJobs.vue';
import type { NodeView } from '../../../members/nodes';
import { engine } from '../../../rpc/engine';
import UiButton from '../../../ui/buttons/UiButton.vue';
import UiRadios from '../../../ui/form/UiRadios.vue';
import UiDialog from '../../../ui/overlays/UiDialog.vue';
import UiDialogCancel from '../../../ui/overlays/UiDialogCancel.vue';
import UiBanner from '../../../ui/UiBanner.vue';
import UiFailure from '../../../ui/UiFailure.vue';
import { formatClock, formatNumber } from '../../../words/format';
import { useClusters } from '../state/clusters';
import { isRecovered } from '../state/recovered';
import { frozenDuringRecovery } from './frozen';
import { haveForked } from './histories';
import RecoverySteps from './RecoverySteps.vue';

/** Brings a cluster without a majority back from one of its nodes, and explains first what that costs. */
const { cluster, nodes, hasQuorum } = defineProps<{
  cluster: Cluster;
  nodes: readonly NodeView[];
  /** It can come back while the dialog is open. */
  hasQuorum?: boolean;
}>();
const open = defineModel<boolean>('open', { required: true });
const clusters = useClusters();
const isBusy = computed(() => clusters.busy(`member ${cluster.id}`));

/** What the disks say; null until they are read. A node's last answer would not do, because its folder may have been replaced since. */
const saved = shallowRef<readonly SavedEntry[] | null>(null);
watch(
  [open, isBusy, () => hasQuorum, () => cluster.nodes.map(isAlive).join()],
  async () => {
    // A recovery moves the folders around.
    if (!open.value || isBusy.value) return;
    // Without them, the user can still choose.
    saved.value = await engine.local.savedEntries({ cluster: cluster.id }).catch(() => []);
  },
  { immediate: true },
);
const savedBy = ({ name }: NodeView) => saved.value?.find(({ node }) => node === name);
/** The last entry that a node has saved; -1 when that is not known. */
const indexOf = (view: NodeView) => BigInt(savedBy(view)?.index ?? -1);
const alarms = computed(() => raisedAlarms(nodes.flatMap(({ row }) => row?.status ?? [])));
/** etcd may name a healthy member, so the alarm casts doubt on all. */
const isDisputed = computed(() => alarms.value.some(({ kind }) => kind === 'corrupt'));
/** The indexes of different clusters cannot be compared. */
const isMixed = computed(
  () =>
    new Set(saved.value?.flatMap(({ clusterId }) => clusterId ?? [])).size > 1 ||
    nodes.some(({ node: { state } }) => state.kind === 'failed' && state.failure.code === 'NODE_DATA_MIXED'),
);
const isCorrupt = ({ row }: NodeView) =>
  alarms.value.some(({ kind, memberId }) => kind === 'corrupt' && memberId === row?.status?.memberId);
const candidates = computed(() => nodes.filter(({ node }) => holdsData(node)));
/** Why the entries of the nodes do not show which has the most writes. */
const doubt = computed(() => {
  if (isDisputed.value) return 'disputed';
  if (isMixed.value) return 'mixed';
  return haveForked(candidates.value.flatMap((view) => savedBy(view) ?? [])) ? 'forked' : null;
});
/** Whether the other nodes would be refused. Authentication is off again once a node reports its status. */
const hasAuth = computed(
  () =>
    !actsAsRoot(cluster) &&
    nodes.some(({ row }) => row?.hidStatus) &&
    !nodes.some(({ node, row }) => isAlive(node) && row?.status && !row.failure),
);
/** How many entries a node has reported beyond those that it has saved. */
const unsavedBy = (view: NodeView) =>
  Math.max(0, Number(BigInt(view.row?.status?.raftIndex ?? 0) - indexOf(view)));
/** A node that joins as a voter is a learner only until it has caught up. */
const staysLearner = ({ node, row }: NodeView) =>
  node.joins ? node.joins === 'learner' : (row?.status ?? node).isLearner;
/** The node with the most entries. Undefined when any choice would be a guess. */
const best = computed(() => {
  if (doubt.value) return undefined;
  if (candidates.value.length === 1) return candidates.value[0];
  const counted = candidates.value.filter((view) => indexOf(view) >= 0n);
  // A log may not say yet that its last entry is committed, so the last answers break a tie.
  return counted.toSorted(
    (a, b) =>
      Number(indexOf(b) - indexOf(a)) ||
      unsavedBy(b) - unsavedBy(a) ||
      Number(staysLearner(a)) - Number(staysLearner(b)) ||
      Number(isAlive(b.node)) - Number(isAlive(a.node)),
  )[0];
});
/** Until the user picks a node, the choice follows the best one. */
const picked = ref<string | null>(null);
const survivor = computed({
  get: () => picked.value ?? best.value?.name ?? '',
  set: (name) => (picked.value = name),
});
const chosen = computed(() => nodes.find(({ name }) => name === survivor.value));
const failed = shallowRef<unknown>(null);
function hintOf(view: NodeView): string {
  if (isDataGone(view.node.state)) return t('members.state.dataGone');
  if (isDataDamaged(view.node.state)) return t('local.recovery.node.damaged');
  if (isCorrupt(view)) return t('local.recovery.node.corrupt');
  if (view.node.isRemoved) return t('local.recovery.node.removed');
  if (view.node.awaitsData) return t('local.recovery.node.notJoined');
  if (saved.value === null) return t('local.recovery.node.reading');
  if (indexOf(view) < 0n) return t('local.recovery.node.unknown');
  const index = formatNumber(indexOf(view));
  const hint = t(isAlive(view.node) ? 'local.recovery.node.index' : 'local.recovery.node.lastIndex', {
    index,
  });
  const own = savedBy(view);
  if (!own?.revision) return hint;
  const key = own.applied === own.index ? 'revision' : 'leastRevision';
  return t(`local.recovery.node.${key}`, { hint, revision: formatNumber(own.revision) });
}
/** Adds what keeps a node from the others, or from starting. */
function withObstacle({ isCutOff, node: { state } }: NodeView, hint: string): string {
  if (state.kind === 'failed' && state.failure.code === 'NODE_PORT_TAKEN')
    return t('local.recovery.node.portTaken', { port: state.failure.data.port, hint });
  if (state.kind === 'paused') return t('local.recovery.node.paused', { hint });
  return isCutOff ? t('local.recovery.node.cutOff', { hint }) : hint;
}
function optionOf(view: NodeView) {
  const hint = withObstacle(view, hintOf(view));
  return {
    value: view.name,
    label: view.name,
    hint: staysLearner(view) ? t('local.recovery.node.learner', { hint }) : hint,
  };
}
const options = frozenDuringRecovery(() => nodes.map(optionOf), isBusy);
/** Warns when the chosen node is a learner, because the first member of a cluster must vote. */
const promotion = frozenDuringRecovery(() => {
  if (!chosen.value || !staysLearner(chosen.value)) return null;
  const n = nodes.filter((view) => !staysLearner(view)).length + 1;
  return t('local.recovery.node.becomesVoter', { node: chosen.value.name, n }, n);
}, isBusy);
const isDowngrading = computed(() => {
  const status = chosen.value?.row?.status;
  return status ? awaitsDowngrade(status) : false;
});
const isDone = computed(() => isRecovered(failed.value));
/** The action stops being busy a moment before its outcome is here. */
const awaitsOutcome = ref(false);
const isNeedless = computed(
  () => hasQuorum && open.value && !isBusy.value && !awaitsOutcome.value && !isDone.value,
);
/** Warns when the best node has more entries than the chosen one, or may have. */
const behind = computed(() => {
  if (!chosen.value || !best.value || isBusy.value || isDone.value) return null;
  const own = indexOf(chosen.value);
  if (indexOf(best.value) <= own) return null;
  const names = { node: chosen.value.name, ahead: best.value.name };
  return t(own < 0n ? 'local.recovery.node.maybeBehind' : 'local.recovery.node.behind', names);
});
/** Points to the copies of nodes whose own data is lost. */
const copies = frozenDuringRecovery(
  () =>
    nodes.flatMap(({ node }) =>
      node.copiedAt === null || holdsData(node)
        ? []
        : t('local.recovery.node.copy', { node: node.name, at: formatClock(node.copiedAt) }),
    ),
  isBusy,
);
// When the quorum returns and is lost again, the earlier choice is out of date.
watch([open, isNeedless], () => {
  picked.value = null;
  failed.value = null;
});

async function confirm(): Promise<void> {
  picked.value = survivor.value;
  failed.value = null;
  awaitsOutcome.value = true;
  const outcome = await clusters.recoverFrom(cluster.id, survivor.value);
  awaitsOutcome.value = false;
  if (outcome.ok) open.value = false;
  else failed.value = outcome.error;
}
</script>

<template>
  <UiDialog
    v-model:open="open"
    :title="t('local.recovery.node.title', { name: cluster.name })"
    :description="t('local.recovery.node.first')"
  >
    <UiBanner
      v-if="isNeedless"
      tone="info"
      :title="t('local.recovery.node.quorumBack')"
      :text="t('local.recovery.node.quorumBackText')"
    />
    <div v-else class="flex flex-col gap-3">
      <UiRadios v-model="survivor" :label="t('local.recovery.node.from')" :options="options" />
      <p v-if="isDisputed" class="text-warn">{{ t('local.recovery.node.disputed') }}</p>
      <p v-else-if="doubt && !isBusy && !isDone" class="text-warn">{{ t(`local.recovery.node.${doubt}`) }}</p>
      <RecoverySteps
        v-if="survivor"
        :cluster="cluster"
        :begins="t('local.recovery.node.begins', { node: survivor })"
        :lost="t('local.recovery.node.lost', { node: survivor })"
        :busy="isBusy"
        ><p v-if="behind" class="text-warn">{{ behind }}</p>
        <p v-for="copy in copies" :key="copy" class="text-warn">{{ copy }}</p>
        <p v-if="promotion" class="text-warn">{{ promotion }}</p>
        <p v-if="alarms.length > 0" class="text-warn">{{ t('local.recovery.node.hasAlarm') }}</p>
        <!-- In this order: with authentication on, the command that cancels a downgrade is refused. -->
        <p v-if="hasAuth && nodes.length > 1" class="text-warn">
          {{ t('local.recovery.node.hasAuth') }}
        </p>
        <p v-if="isDowngrading && nodes.length > 1" class="text-warn">
          {{ t('local.recovery.node.isDowngrading') }}
        </p></RecoverySteps
      >
      <p v-else-if="saved && candidates.length > 0 && !doubt" class="text-warn">
        {{ t('local.recovery.node.choose') }}
      </p>
      <UnfinishedJobs :keys="{ kind: 'local', cluster: cluster.id }" />
      <UiFailure v-if="failed !== null" :error="failed" />
    </div>
    <template #footer>
      <UiDialogCancel :sent="isBusy" :ended="isDone" @leave="open = false" />
      <UiButton
        v-if="!isDone"
        variant="danger"
        :busy="isBusy"
        :disabled="!survivor || isNeedless"
        @click="confirm"
      >
        {{
          survivor ? t('local.recovery.node.submit', { node: survivor }) : t('local.recovery.node.submitNone')
        }}
      </UiButton>
    </template>
  </UiDialog>
</template>
