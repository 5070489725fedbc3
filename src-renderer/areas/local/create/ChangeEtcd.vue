<script setup lang="ts">
import { computed, ref, shallowRef, useId, watch } from 'vue';
import type { FailureValue } from '@shared/contract/base/failures';
import type { Cluster } from '@shared/contract/local';
import { enablesV2, flagsFor } from '@shared/etcd/flags';
import { compareMinors, needsSnapshot, updateOf } from '@shared/etcd/versions';
import { formatList } from '../../../i18n/list';
import { t } from '../../../i18n/text';
import { showToast } from '../../../ui/overlays/toast';
import UiButton from '../../../ui/buttons/UiButton.vue';
import UiDialog from '../../../ui/overlays/UiDialog.vue';
import UiDialogCancel from '../../../ui/overlays/UiDialogCancel.vue';
import UiFailure from '../../../ui/UiFailure.vue';
import UiBanner from '../../../ui/UiBanner.vue';
import UiField from '../../../ui/form/UiField.vue';
import UiSelect from '../../../ui/form/UiSelect.vue';
import { useToolchain } from '../../../toolchain/toolchain';
import { useClusters } from '../state/clusters';
import { useEtcdOptions } from '../../../toolchain/etcd-options';
import NoEtcd from '../../../toolchain/NoEtcd.vue';

/** Chooses another etcd for a stopped cluster: the remedy when its own is gone, broken or too old for its data. */
const { cluster } = defineProps<{ cluster: Cluster }>();
const open = defineModel<boolean>('open', { required: true });
const clusters = useClusters();
const toolchain = useToolchain();
const installed = useEtcdOptions();
/** The previous etcd stays on offer even when the settings no longer name it. */
const options = computed(() => {
  const before = cluster.etcdBefore;
  if (!before || installed.value.some(({ value }) => value === before.path)) return installed.value;
  return [
    ...installed.value,
    { value: before.path, label: before.version, hint: t('local.etcd.previous'), disabled: false },
  ];
});
const form = useId();

/** The user's choice; '' until then. */
const chosen = ref('');
const failed = shallowRef<{ readonly path: string; readonly error: unknown } | null>(null);
watch(
  open,
  (isOpen) => {
    chosen.value = '';
    failed.value = null;
    if (!isOpen) return;
    // The user may have replaced the data with a backup, and the system may have updated an etcd.
    void clusters.lookAtData(cluster.id);
    toolchain.rescan().catch(() => undefined);
  },
  { immediate: true },
);
const usable = (path: string) => options.value.some(({ value, disabled }) => value === path && !disabled);
/** Its own etcd while that is usable, otherwise one of its minor version, otherwise the preferred one. */
const path = computed(() => {
  const alike = options.value.filter(({ label }) => compareMinors(label, cluster.version) === 0);
  const paths = [chosen.value, cluster.etcdPath, ...alike.map(({ value }) => value)];
  return [...paths, toolchain.state?.preferred ?? ''].find(usable) ?? '';
});
const failure = computed(() => (failed.value?.path === path.value ? failed.value.error : null));
const version = computed(() => options.value.find(({ value }) => value === path.value)?.label ?? '');
const isNew = computed(
  () =>
    path.value !== '' &&
    (path.value !== cluster.etcdPath || compareMinors(version.value, cluster.version) !== 0),
);
/** Whether the data may go to the chosen version, as the engine decides it. */
const update = computed(() => (isNew.value ? updateOf(cluster.dataVersion, version.value) : null));
const refusal = computed((): FailureValue | null => {
  const told = { version: version.value, written: cluster.dataVersion ?? '' };
  if (update.value?.kind === 'older') return { code: 'ETCD_DOWNGRADE', data: told };
  if (update.value?.kind !== 'stepwise') return null;
  return { code: 'ETCD_STEPWISE', data: { ...told, first: [...update.value.first] } };
});
const isBack = computed(
  () =>
    path.value === cluster.etcdBefore?.path && compareMinors(version.value, cluster.etcdBefore.version) === 0,
);
const flagChanges = computed(() =>
  isNew.value && !isBack.value ? flagsFor(cluster.tuning.extraFlags, version.value).changes : [],
);
const losesV2 = computed(() => enablesV2(flagChanges.value.map(({ from }) => from)));

async function confirm(): Promise<void> {
  if (!isNew.value || refusal.value) return;
  const sent = path.value;
  const changedTo = version.value;
  const outcome = await clusters.setEtcd(cluster.id, sent, changedTo);
  if (outcome.ok) {
    open.value = false;
    showToast({
      tone: 'ok',
      title: t('local.etcd.done', { name: cluster.name, version: changedTo }),
    });
  } else if (outcome.error !== null) {
    failed.value = { path: sent, error: outcome.error };
  }
}
</script>

<template>
  <UiDialog
    v-model:open="open"
    :title="t('local.etcd.title', { name: cluster.name })"
    :description="t('local.etcd.text')"
    size="sm"
  >
    <NoEtcd v-if="toolchain.ready === false" />
    <form v-else :id="form" class="flex flex-col gap-3" @submit.prevent="confirm">
      <UiField v-slot="{ id }" :label="t('local.create.etcd')">
        <UiSelect
          :id="id"
          :label="t('local.create.etcd')"
          :options="options"
          :model-value="path"
          @update:model-value="(value) => (chosen = value)"
        />
      </UiField>
      <p class="font-mono text-xs break-all text-ink-muted select-text">{{ path }}</p>
      <UiFailure v-if="failure ?? refusal" :error="failure ?? refusal" />
      <UiBanner
        v-else-if="update?.kind === 'advised'"
        tone="warn"
        :title="t('local.etcd.advised', { first: formatList(update.first) })"
        :text="t('local.etcd.advisedWhy', { written: cluster.dataVersion ?? '', version })"
      />
      <p v-if="isNew && needsSnapshot(cluster.dataVersion, version)" class="text-xs text-ink-muted">
        {{ t('local.etcd.snapshots') }}
      </p>
      <UiBanner
        v-if="losesV2"
        tone="warn"
        :title="t('local.etcd.v2', { version })"
        :text="t('local.etcd.v2Why')"
      />
      <p v-if="isBack" class="text-xs text-ink-muted">{{ t('local.etcd.flagsBack', { version }) }}</p>
      <UiBanner v-if="flagChanges.length > 0" tone="info" :title="t('local.etcd.flags', { version })">
        <ul class="mt-1 flex flex-col gap-1 break-words select-text">
          <li v-for="{ from, to } in flagChanges" :key="from">
            {{ to === null ? t('local.etcd.flagGone', { from }) : t('local.etcd.flagTo', { from, to }) }}
          </li>
        </ul>
      </UiBanner>
    </form>
    <template #footer>
      <UiDialogCancel :sent="clusters.busy(`etcd ${cluster.id}`)" @leave="open = false" />
      <UiButton
        variant="primary"
        type="submit"
        :form="form"
        :busy="clusters.busy(`etcd ${cluster.id}`)"
        :disabled="!isNew || refusal !== null"
      >
        {{ t('local.etcd.submit') }}
      </UiButton>
    </template>
  </UiDialog>
</template>
