<script setup lang="ts">
import type { LinkFault } from '@shared/contract/links';
import type { Cluster } from '@shared/contract/local';
import { halvesOf } from '@shared/local/sides';
import { Crown, ShieldCheck, ShieldX } from '@lucide/vue';
import { computed, ref, shallowRef, useId, watch } from 'vue';
import { formatList } from '../../../i18n/list';
import { t } from '../../../i18n/text';
import { useMembers } from '../../../members/members';
import UiButton from '../../../ui/buttons/UiButton.vue';
import UiSegmented from '../../../ui/form/UiSegmented.vue';
import UiDialog from '../../../ui/overlays/UiDialog.vue';
import UiDialogCancel from '../../../ui/overlays/UiDialogCancel.vue';
import UiFailure from '../../../ui/UiFailure.vue';
import { useClusters } from '../state/clusters';
import { sidesOf } from './words';

/** Splits a cluster into groups whose nodes reach each other only, and tells beforehand which of them can go on. */
const { cluster, voters } = defineProps<{
  cluster: Cluster;
  /** How many members vote, those that run elsewhere included. */
  voters: number;
}>();
const open = defineModel<boolean>('open', { required: true });
const clusters = useClusters();
const members = useMembers();
const form = useId();

const GROUPS = ['A', 'B', 'C'] as const;
const names = computed(() => cluster.nodes.map(({ name }) => name));
const groupOf = ref<Record<string, string>>({});
const failed = shallowRef<unknown>(null);
watch(
  open,
  (isOpen) => {
    if (!isOpen) return;
    failed.value = null;
    const [smaller] = halvesOf(names.value);
    groupOf.value = Object.fromEntries(
      names.value.map((name) => [name, smaller.includes(name) ? 'A' : 'B'] as const),
    );
  },
  { immediate: true },
);
const groups = computed(() =>
  GROUPS.map((group) => names.value.filter((name) => groupOf.value[name] === group)).filter(
    (group) => group.length > 0,
  ),
);
const fault = computed((): LinkFault => ({ kind: 'split', groups: groups.value.map((group) => [...group]) }));
const sides = computed(() => sidesOf(fault.value, cluster.nodes, voters));

async function confirm(): Promise<void> {
  if (groups.value.length < 2) return;
  const outcome = await clusters.disturb(cluster.id, fault.value);
  if (outcome.ok) open.value = false;
  else failed.value = outcome.error;
}
</script>

<template>
  <UiDialog
    v-model:open="open"
    size="sm"
    :title="t('local.faults.splitTitle', { name: cluster.name })"
    :description="t('local.faults.splitText')"
  >
    <form :id="form" class="flex flex-col gap-2" @submit.prevent="confirm">
      <div v-for="name in names" :key="name" class="flex items-center gap-3">
        <span class="w-16 truncate font-medium">{{ name }}</span>
        <UiSegmented
          :model-value="groupOf[name] ?? 'A'"
          :label="t('local.faults.groupOf', { node: name })"
          :options="GROUPS.map((group) => ({ value: group, label: group }))"
          @update:model-value="(group) => (groupOf[name] = group)"
        />
        <span v-if="name === members.state?.leader?.name" class="flex items-center gap-1 text-leader">
          <Crown class="size-4" aria-hidden="true" />{{ t('members.role.leader') }}
        </span>
      </div>
      <ul class="mt-2 flex flex-col gap-1" aria-live="polite">
        <li v-for="side in sides" :key="side.names.join()" class="flex items-center gap-1.5">
          <component
            :is="side.hasQuorum ? ShieldCheck : ShieldX"
            class="size-4 shrink-0"
            :class="side.hasQuorum ? 'text-ok' : 'text-danger'"
            aria-hidden="true"
          />
          {{
            t(side.hasQuorum ? 'local.faults.goesOn' : 'local.faults.stands', {
              nodes: formatList(side.names),
              n: side.up,
              of: voters,
            })
          }}
        </li>
      </ul>
      <UiFailure v-if="failed !== null" :error="failed" />
    </form>
    <template #footer>
      <UiDialogCancel :sent="clusters.busy(`disturb ${cluster.id}`)" @leave="open = false" />
      <UiButton
        variant="primary"
        type="submit"
        :form="form"
        :disabled="groups.length < 2"
        :busy="clusters.busy(`disturb ${cluster.id}`)"
        >{{ t('local.faults.splitNow') }}</UiButton
      >
    </template>
  </UiDialog>
</template>
