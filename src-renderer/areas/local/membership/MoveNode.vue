<script setup lang="ts">
import type { Cluster } from '@shared/contract/local';
import type { ClusterNode } from '@shared/contract/nodes';
import { forgetsLearners } from '@shared/etcd/known-bugs';
import { isAlive } from '@shared/local/running';
import { computed, shallowRef, watch } from 'vue';
import { t } from '../../../i18n/text';
import { useMembers } from '../../../members/members';
import { failureOf } from '../../../rpc/failure';
import UiButton from '../../../ui/buttons/UiButton.vue';
import { isWhole, type TypedNumber } from '../../../ui/form/typed-number';
import UiField from '../../../ui/form/UiField.vue';
import UiNumberInput from '../../../ui/form/UiNumberInput.vue';
import UiDialog from '../../../ui/overlays/UiDialog.vue';
import UiDialogCancel from '../../../ui/overlays/UiDialogCancel.vue';
import UiFailure from '../../../ui/UiFailure.vue';
import { useClusters } from '../state/clusters';

/** Gives a node other ports. */
const { cluster, node } = defineProps<{ cluster: Cluster; node: ClusterNode }>();
const open = defineModel<boolean>('open', { required: true });
const clusters = useClusters();
const members = useMembers();

const LOWEST = 1024;
const HIGHEST = 65_534;

const port = shallowRef<TypedNumber>(node.clientPort);
const failed = shallowRef<unknown>(null);
watch(open, () => {
  port.value = node.clientPort;
  failed.value = null;
});
watch(port, () => (failed.value = null));
const isTaken = computed(() => {
  const code = failureOf(failed.value)?.code;
  return code === 'PORT_TAKEN' || code === 'PEER_PORT_USED_BEFORE';
});
const goodPort = computed(() => (isWhole(port.value, LOWEST, HIGHEST) ? port.value : null));
const rejoins = computed(() => {
  const hasVote = members.state?.list?.some((member) => member.node === node.name && !member.isLearner);
  const isLearner = node.joins !== null || (node.isLearner && !hasVote);
  return isLearner && !node.isRemoved && forgetsLearners(cluster.version);
});
const isBusy = computed(() => clusters.busy(`member ${cluster.id}`));

async function move(): Promise<void> {
  if (goodPort.value === null) return;
  failed.value = null;
  const outcome = await clusters.moveNode(cluster.id, node.name, goodPort.value);
  if (outcome.ok) open.value = false;
  else failed.value = outcome.error;
}
</script>

<template>
  <UiDialog
    v-model:open="open"
    size="sm"
    :title="t('local.members.move.title', { node: node.name })"
    :description="
      isAlive(node) && !rejoins ? t('local.members.move.restarts', { node: node.name }) : undefined
    "
  >
    <form id="move-node" class="flex flex-col gap-3" @submit.prevent="move">
      <UiField
        v-slot="field"
        :label="t('local.members.move.port')"
        :hint="goodPort ? t('local.members.move.next', { port: goodPort + 1 }) : undefined"
        :error="goodPort ? null : t('local.members.move.invalid', { min: LOWEST, max: HIGHEST })"
      >
        <UiNumberInput
          v-bind="field"
          v-model="port"
          :invalid="field.invalid || isTaken"
          :min="LOWEST"
          :max="HIGHEST"
        />
      </UiField>
      <p v-if="rejoins" class="text-warn">{{ t('local.members.move.rejoins', { node: node.name }) }}</p>
      <UiFailure v-if="failed !== null" :error="failed" />
    </form>
    <template #footer>
      <UiDialogCancel :sent="isBusy" @leave="open = false" />
      <UiButton
        variant="primary"
        type="submit"
        form="move-node"
        :disabled="!goodPort || port === node.clientPort"
        :busy="isBusy"
      >
        {{ t('local.members.move.submit') }}
      </UiButton>
    </template>
  </UiDialog>
</template>
