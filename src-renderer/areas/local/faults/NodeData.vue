<script setup lang="ts">
import { Copy, HardDrive, History, Trash2 } from '@lucide/vue';
import type { Cluster } from '@shared/contract/local';
import { type ClusterNode, voterNodes, withoutRemoved } from '@shared/contract/nodes';
import { quorumOf } from '@shared/etcd/quorum';
import { holdsData, isAlive } from '@shared/local/running';
import { computed, shallowRef, watch } from 'vue';
import { t } from '../../../i18n/text';
import UiButton from '../../../ui/buttons/UiButton.vue';
import UiDialog from '../../../ui/overlays/UiDialog.vue';
import { showToast } from '../../../ui/overlays/toast';
import UiFailure from '../../../ui/UiFailure.vue';
import { formatClock } from '../../../words/format';
import type { DataFault } from '../state/actions';
import { useClusters } from '../state/clusters';

/** Does to the data of a node what disks and people do: it is lost, or an older copy takes its place. */
const { cluster, node } = defineProps<{ cluster: Cluster; node: ClusterNode }>();
const open = defineModel<boolean>('open', { required: true });
const clusters = useClusters();

const failed = shallowRef<unknown>(null);
watch(open, () => (failed.value = null));
const isLastCopy = computed(() =>
  withoutRemoved(cluster.nodes).every((each) => each.name === node.name || !holdsData(each)),
);
/** An acknowledged write may be on just a quorum of voters, so it can be lost once that many have lost their data. */
const loss = computed(() => {
  if (isLastCopy.value) return 'loseLast';
  const voters = voterNodes(cluster.nodes);
  const without = voters.filter((each) => each.name === node.name || !holdsData(each));
  return without.length >= quorumOf(voters.length) ? 'loseQuorum' : 'lose';
});
const faults = computed(() => [
  {
    id: 'keepCopy' as const,
    text: t('local.data.keepCopy'),
    submit: t('local.data.keepCopyNow'),
    icon: Copy,
    isPossible: true,
  },
  {
    id: 'useCopy' as const,
    text:
      node.copiedAt === null
        ? t('local.data.noCopy')
        : t(isLastCopy.value ? 'local.data.useCopyLast' : 'local.data.useCopy', {
            node: node.name,
            at: formatClock(node.copiedAt),
          }),
    submit: t('local.data.useCopyNow'),
    icon: History,
    isPossible: node.copiedAt !== null,
  },
  {
    id: 'failDisk' as const,
    text: t('local.data.failDisk', { node: node.name }),
    submit: t('local.data.failDiskNow'),
    icon: HardDrive,
    isPossible: isAlive(node),
  },
  {
    id: 'loseData' as const,
    text: t(`local.data.${loss.value}`, { node: node.name }),
    submit: t('local.data.loseNow'),
    icon: Trash2,
    isPossible: true,
  },
]);

async function run(fault: DataFault): Promise<void> {
  failed.value = null;
  const outcome = await clusters.data(fault, cluster.id, node.name);
  if (!outcome.ok) failed.value = outcome.error;
  else if (fault !== 'keepCopy') open.value = false;
  if (outcome.ok && fault === 'failDisk')
    showToast({
      tone: 'info',
      title: t('local.data.diskFails', { node: node.name }),
      text: t('local.data.diskFailsUntil', { node: node.name }),
    });
}
</script>

<template>
  <UiDialog
    v-model:open="open"
    :title="t('local.data.title', { node: node.name })"
    :description="t('local.data.text')"
  >
    <div class="flex flex-col gap-3">
      <div v-for="fault in faults" :key="fault.id" class="flex items-center gap-3">
        <p class="min-w-0 flex-1">{{ fault.text }}</p>
        <UiButton
          size="sm"
          class="shrink-0"
          :class="fault.id === 'keepCopy' ? '' : 'destroys'"
          :icon="fault.icon"
          :disabled="!fault.isPossible"
          :busy="clusters.busy(`${fault.id} ${cluster.id}/${node.name}`)"
          @click="run(fault.id)"
        >
          {{ fault.submit }}
        </UiButton>
      </div>
      <UiFailure v-if="failed !== null" :error="failed" />
    </div>
    <template #footer>
      <UiButton @click="open = false">{{ t('ui.close') }}</UiButton>
    </template>
  </UiDialog>
</template>
