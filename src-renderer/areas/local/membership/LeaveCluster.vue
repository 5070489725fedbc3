<script setup lang="ts">
import type { Cluster } from '@shared/contract/local';
import type { ClusterNode } from '@shared/contract/nodes';
import { survives } from '@shared/etcd/quorum';
import { computed, shallowRef, watch } from 'vue';
import ClusterLine from '../../../connection/ClusterLine.vue';
import { formatList } from '../../../i18n/list';
import { t } from '../../../i18n/text';
import { failureOf } from '../../../rpc/failure';
import UiButton from '../../../ui/buttons/UiButton.vue';
import UiDialog from '../../../ui/overlays/UiDialog.vue';
import UiDialogCancel from '../../../ui/overlays/UiDialogCancel.vue';
import UiFailure from '../../../ui/UiFailure.vue';
import { useClusters } from '../state/clusters';
import { quorumWords } from '../../../members/quorum-words';

/** Asks before a node is removed from its cluster, for good or to join it again; either deletes its data. */
const { cluster, node, about, voters, isShort, unwell } = defineProps<{
  cluster: Cluster;
  node: ClusterNode;
  about: 'replaceNode' | 'removeNode';
  /** How many members vote now, those that run elsewhere included; null where this one does not. */
  voters: number | null;
  /** Whether one of them is not known to be up. */
  isShort: boolean;
  /** The other voting nodes that are known not to be healthy. */
  unwell: readonly string[];
}>();
const open = defineModel<boolean>('open', { required: true });
const clusters = useClusters();

const failed = shallowRef<unknown>(null);
watch(open, () => (failed.value = null));
const said = computed(() =>
  about === 'removeNode'
    ? {
        title: t('local.members.remove.title', { node: node.name, name: cluster.name }),
        text: t('local.members.remove.text'),
        submit: t('local.members.remove.submit'),
        after: voters === null || voters < 2 || node.joins ? null : quorumWords(voters - 1, isShort).quorum,
      }
    : {
        title: t('local.members.replace.title', { node: node.name }),
        text: t('local.members.replace.text', { node: node.name }),
        submit: t('local.members.replace.submit'),
        after: null,
      },
);
/** Whether too few healthy voters would be left. The engine has the last word. */
const isNeeded = computed(
  () =>
    voters !== null && !node.joins && !node.isRemoved && unwell.length > Math.max(0, survives(voters - 1)),
);
const isBusy = computed(() => clusters.busy(`member ${cluster.id}`));
const isDone = computed(() => failureOf(failed.value)?.code === 'REPLACED_IN_PART');

async function confirm(): Promise<void> {
  failed.value = null;
  const outcome = await clusters[about](cluster.id, node.name);
  if (outcome.ok) open.value = false;
  else failed.value = outcome.error;
}
</script>

<template>
  <UiDialog v-model:open="open" size="sm" :title="said.title">
    <div class="flex flex-col gap-3">
      <ClusterLine :connection="{ kind: 'local', cluster: cluster.id }" />
      <p>{{ said.text }}</p>
      <p class="rounded-md border border-line bg-sunken px-2 py-1.5 font-mono text-xs break-all select-text">
        {{ node.folder }}
      </p>
      <p v-if="isNeeded" class="text-warn">
        {{ t('local.members.needed', { node: node.name, nodes: formatList(unwell) }, unwell.length) }}
      </p>
      <p v-else-if="said.after">{{ said.after }}</p>
      <p v-if="isBusy" class="text-xs text-ink-faint" role="status">{{ t('membership.waits') }}</p>
      <UiFailure v-if="failed !== null" :error="failed" />
    </div>
    <template #footer>
      <UiDialogCancel :sent="isBusy" :ended="isDone" @leave="open = false" />
      <UiButton v-if="!isDone" variant="danger" :busy="isBusy" @click="confirm">{{ said.submit }}</UiButton>
    </template>
  </UiDialog>
</template>
