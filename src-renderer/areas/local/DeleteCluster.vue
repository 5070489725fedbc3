<script setup lang="ts">
import { computed, ref, shallowRef, useId, watch } from 'vue';
import type { Cluster, LinkedFolder } from '@shared/contract/local';
import { t } from '../../i18n/text';
import UnfinishedJobs from '../../jobs/UnfinishedJobs.vue';
import UiButton from '../../ui/buttons/UiButton.vue';
import UiDialog from '../../ui/overlays/UiDialog.vue';
import UiDialogCancel from '../../ui/overlays/UiDialogCancel.vue';
import UiFailure from '../../ui/UiFailure.vue';
import UiField from '../../ui/form/UiField.vue';
import UiTextInput from '../../ui/form/UiTextInput.vue';
import { useClusters } from './state/clusters';
import { useFirstField } from '../../ui/form/first-field';

/** Shows what will be deleted, and deletes it once the user has typed the name. */
const { cluster } = defineProps<{ cluster: Cluster }>();
const open = defineModel<boolean>('open', { required: true });
const clusters = useClusters();
const form = useId();

useFirstField();

const typed = ref('');
const failed = shallowRef<{ readonly error: unknown } | null>(null);
const linked = shallowRef<readonly LinkedFolder[]>([]);
watch(
  open,
  async (isOpen) => {
    typed.value = '';
    failed.value = null;
    linked.value = [];
    if (!isOpen) return;
    const { id } = cluster;
    // A cluster that is gone says so when it is to be deleted.
    const found = await clusters.linkedFolders(id).catch(() => []);
    if (id === cluster.id) linked.value = found;
  },
  { immediate: true },
);
const matches = computed(() => typed.value === cluster.name);

async function confirm(): Promise<void> {
  if (!matches.value) return;
  const outcome = await clusters.remove(cluster.id, typed.value);
  if (outcome.ok) open.value = false;
  else if (outcome.error !== null) failed.value = { error: outcome.error };
}
</script>

<template>
  <UiDialog v-model:open="open" :title="t('local.remove.title', { name: cluster.name })" size="sm">
    <form :id="form" class="flex flex-col gap-3" @submit.prevent="confirm">
      <p>{{ t('local.remove.text', {}, cluster.nodes.length) }}</p>
      <p class="rounded-md border border-line bg-sunken px-2 py-1.5 font-mono text-xs break-all select-text">
        {{ cluster.folder }}
      </p>
      <template v-if="linked.length > 0">
        <p>{{ t('local.remove.linked', {}, linked.length) }}</p>
        <ul class="flex flex-col gap-1 rounded-md border border-line bg-sunken px-2 py-1.5 font-mono text-xs">
          <li v-for="{ folder, target } in linked" :key="folder" class="break-all select-text">
            {{ folder }} → {{ target }}
          </li>
        </ul>
      </template>
      <UnfinishedJobs :keys="{ kind: 'local', cluster: cluster.id }" deletes />
      <UiField v-slot="field" :label="t('local.remove.type', { name: cluster.name })">
        <UiTextInput ref="first" v-bind="field" v-model="typed" />
      </UiField>
      <UiFailure v-if="failed" :error="failed.error" />
    </form>
    <template #footer>
      <UiDialogCancel :sent="clusters.busy(`remove ${cluster.id}`)" @leave="open = false" />
      <UiButton
        variant="danger"
        type="submit"
        :form="form"
        :busy="clusters.busy(`remove ${cluster.id}`)"
        :disabled="!matches"
      >
        {{ t('local.remove.submit') }}
      </UiButton>
    </template>
  </UiDialog>
</template>
