<script setup lang="ts">
import { isServing } from '@shared/contract/nodes';
import { computed } from 'vue';
import { t } from '../../i18n/text';
import UiConfirm from '../../ui/overlays/UiConfirm.vue';
import EditTuning from './create/EditTuning.vue';
import { useClusters, type Question } from './state/clusters';
import CreateCluster from './create/CreateCluster.vue';
import DeleteCluster from './DeleteCluster.vue';
import ClusterLinks from './faults/ClusterLinks.vue';
import NodeData from './faults/NodeData.vue';
import SplitCluster from './faults/SplitCluster.vue';
import AddNode from './membership/AddNode.vue';
import LeaveCluster from './membership/LeaveCluster.vue';
import MoveNode from './membership/MoveNode.vue';
import RecoverCluster from './recovery/RecoverCluster.vue';
import RestoreSnapshot from './recovery/RestoreSnapshot.vue';
import SignIn from './security/SignIn.vue';
import ChangeEtcd from './upgrade/ChangeEtcd.vue';
import { useNodes } from './node/use-nodes';
import NameDialog from './NameDialog.vue';

/** The dialogs of the area, there once for the window whatever area is shown. */
const clusters = useClusters();

const asked = computed(() => clusters.clusters.find(({ id }) => id === clusters.asking?.cluster) ?? null);
const { cluster: shown, nodes, health, hasQuorum } = useNodes();
const quorum = computed(() => (shown.value?.id === asked.value?.id ? health.value?.quorum : undefined));
const voters = computed(() => quorum.value?.voters ?? asked.value?.nodes.length ?? 0);
const ofNode = computed(() => {
  const { asking } = clusters;
  return asking && 'node' in asking ? asked.value?.nodes.find(({ name }) => name === asking.node) : null;
});
const votes = computed(() => !nodes.value.some((view) => view.name === ofNode.value?.name && !view.isVoter));
/** Whether a voter is not known to be up. */
const isShort = computed(() => (quorum.value?.up ?? 0) < voters.value);
/** The unhealthy voting nodes, except the one that the dialog is about. */
const unwell = computed(() =>
  nodes.value
    .filter((view) => view.isVoter && !view.node.joins && view.name !== ofNode.value?.name)
    .filter(({ node }) => !isServing(node.state) || node.diskFails)
    .map(({ name }) => name),
);
/** The last one that a member is known to have had; null for none. */
const revision = computed(() => {
  const known = nodes.value.flatMap(({ row }) => row?.status?.revision ?? []);
  return shown.value?.id === asked.value?.id
    ? (known.sort((a, b) => Number(BigInt(b) - BigInt(a)))[0] ?? null)
    : null;
});
const leaving = ['replaceNode', 'removeNode'] as const;
const isOpen = (about: Question['about']) => ({
  open: clusters.asking?.about === about,
  'onUpdate:open': (open: boolean) => {
    // The closing dialog may have opened another one.
    if (!open && clusters.asking?.about === about) clusters.asking = null;
  },
});
function endLastCopy(): void {
  if (clusters.asking?.about === 'lastCopy') clusters.asking.end();
}
</script>

<template>
  <CreateCluster v-model:open="clusters.createOpen" />
  <template v-if="asked">
    <NameDialog
      v-bind="isOpen('rename')"
      :title="t('local.rename.title', { name: asked.name })"
      :description="undefined"
      :label="t('local.rename.name')"
      :submit="t('local.rename.submit')"
      :suggestion="asked.name"
      :send="(name) => clusters.rename(asked?.id ?? '', name)"
    />
    <NameDialog
      v-bind="isOpen('duplicate')"
      :title="t('local.duplicate.title', { name: asked.name })"
      :description="t('local.duplicate.text')"
      :label="t('local.duplicate.name')"
      :submit="t('local.duplicate.submit')"
      :suggestion="t('local.duplicate.suggestion', { name: asked.name })"
      :send="(name) => clusters.duplicate(asked?.id ?? '', name)"
    />
    <ChangeEtcd v-bind="isOpen('etcd')" :cluster="asked" />
    <EditTuning v-bind="isOpen('tuning')" :cluster="asked" />
    <AddNode v-bind="isOpen('addNode')" :cluster="asked" :voters="voters" :is-short="isShort" />
    <RecoverCluster
      v-bind="isOpen('recover')"
      :cluster="asked"
      :nodes="shown?.id === asked.id ? nodes : []"
      :has-quorum="shown?.id === asked.id && hasQuorum"
    />
    <RestoreSnapshot v-bind="isOpen('restore')" :cluster="asked" :revision="revision" />
    <template v-if="ofNode">
      <NodeData v-bind="isOpen('nodeData')" :cluster="asked" :node="ofNode" />
      <MoveNode v-bind="isOpen('moveNode')" :cluster="asked" :node="ofNode" />
      <LeaveCluster
        v-for="about in leaving"
        :key="about"
        v-bind="isOpen(about)"
        :about="about"
        :cluster="asked"
        :node="ofNode"
        :voters="votes ? voters : null"
        :is-short="isShort"
        :unwell="unwell"
      />
    </template>
    <SignIn v-bind="isOpen('signIn')" :cluster="asked" />
    <SplitCluster v-bind="isOpen('split')" :cluster="asked" :voters="voters" />
    <ClusterLinks v-bind="isOpen('links')" :cluster="asked" />
    <UiConfirm
      v-bind="isOpen('lastCopy')"
      :title="t('local.lastCopy.title')"
      :text="t('local.lastCopy.text')"
      :submit="t('local.lastCopy.submit')"
      @confirm="endLastCopy"
    />
    <UiConfirm
      v-bind="isOpen('share')"
      :title="t('local.share.title', { name: asked.name })"
      :text="t('local.share.text')"
      :submit="t('local.share.submit')"
      @confirm="clusters.setShared(asked.id, true)"
    />
    <DeleteCluster v-bind="isOpen('remove')" :cluster="asked" />
  </template>
</template>
