<script setup lang="ts">
import type { Cluster } from '@shared/contract/local';
import { computed, ref, shallowRef, useId, watch } from 'vue';
import { t } from '../../../i18n/text';
import { failureOf } from '../../../rpc/failure';
import UiButton from '../../../ui/buttons/UiButton.vue';
import UiRadios from '../../../ui/form/UiRadios.vue';
import UiDialog from '../../../ui/overlays/UiDialog.vue';
import UiDialogCancel from '../../../ui/overlays/UiDialogCancel.vue';
import UiFailure from '../../../ui/UiFailure.vue';
import { inTurn } from '../../../i18n/list';
import { useClusters } from '../state/clusters';
import { quorumWords } from '../../../members/quorum-words';

/** Adds a node to a running cluster, and tells beforehand what that does to its quorum. */
const { cluster, voters, isShort } = defineProps<{
  cluster: Cluster;
  /** How many members vote now, those that run elsewhere included. */
  voters: number;
  /** Whether one of them is not known to be up. */
  isShort: boolean;
}>();
const open = defineModel<boolean>('open', { required: true });
const clusters = useClusters();
const form = useId();

const role = ref('voter');
const failed = shallowRef<unknown>(null);
watch(
  open,
  () => {
    role.value = 'voter';
    failed.value = null;
  },
  { immediate: true },
);
const options = computed(() => {
  const { quorum, even } = quorumWords(voters + 1, isShort);
  return [
    { value: 'voter', label: t('local.members.add.voter'), hint: inTurn(even ? [quorum, even] : [quorum]) },
    { value: 'learner', label: t('local.members.add.learner'), hint: t('local.members.add.learnerHint') },
  ];
});
const isBusy = computed(() => clusters.busy(`member ${cluster.id}`));
/** The node exists then, and a second try would add another. */
const isDone = computed(() => failureOf(failed.value)?.code === 'JOIN_UNCONFIRMED');

async function confirm(): Promise<void> {
  failed.value = null;
  const outcome = await clusters.addNode(cluster.id, role.value === 'voter');
  if (outcome.ok) open.value = false;
  else failed.value = outcome.error;
}
</script>

<template>
  <UiDialog
    v-model:open="open"
    size="sm"
    :title="t('local.members.add.title', { name: cluster.name })"
    :description="t('local.members.add.text')"
  >
    <form :id="form" class="flex flex-col gap-3" @submit.prevent="confirm">
      <UiRadios v-model="role" :label="t('local.members.add.role')" :options="options" />
      <p v-if="isBusy" class="text-xs text-ink-faint" role="status">{{ t('membership.waits') }}</p>
      <UiFailure v-if="failed !== null" :error="failed" />
    </form>
    <template #footer>
      <UiDialogCancel :sent="isBusy" :ended="isDone" @leave="open = false" />
      <UiButton v-if="!isDone" variant="primary" type="submit" :form="form" :busy="isBusy">
        {{ t('local.members.add.submit') }}
      </UiButton>
    </template>
  </UiDialog>
</template>
