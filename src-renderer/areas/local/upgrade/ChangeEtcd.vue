<script setup lang="ts">
import { computed, ref, shallowRef, useId, watch } from 'vue';
import type { Cluster } from '@shared/contract/local';
import { compareMinors } from '@shared/etcd/versions';
import { dataRefusal, isSameEtcd, rollingRefusal } from '@shared/local/etcd-change';
import { isRunning } from '@shared/local/running';
import { t } from '../../../i18n/text';
import { showToast } from '../../../ui/overlays/toast';
import UiButton from '../../../ui/buttons/UiButton.vue';
import UiDialog from '../../../ui/overlays/UiDialog.vue';
import UiDialogCancel from '../../../ui/overlays/UiDialogCancel.vue';
import UiFailure from '../../../ui/UiFailure.vue';
import UiField from '../../../ui/form/UiField.vue';
import UiSelect from '../../../ui/form/UiSelect.vue';
import { useToolchain } from '../../../toolchain/toolchain';
import { useClusters } from '../state/clusters';
import { useEtcdOptions } from '../../../toolchain/etcd-options';
import EtcdInstaller from '../../../toolchain/EtcdInstaller.vue';
import NoEtcd from '../../../toolchain/NoEtcd.vue';
import { compareTexts } from '../../../words/format';
import EtcdWarnings from './EtcdWarnings.vue';
import RollingSteps from './RollingSteps.vue';

/** Chooses another etcd for a cluster. A running one changes one node at a time, and a stopped one at its next start. */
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
const wantsInstaller = ref(false);
const failed = shallowRef<{ readonly path: string; readonly error: unknown } | null>(null);
watch(
  open,
  (isOpen) => {
    chosen.value = '';
    wantsInstaller.value = false;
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
const etcd = computed(() => ({ path: path.value, version: version.value }));
/** After an unfinished change, its own etcd is new to some nodes. */
const isNew = computed(
  () =>
    path.value !== '' &&
    (cluster.rolling !== undefined ||
      !isSameEtcd(etcd.value, { path: cluster.etcdPath, version: cluster.version })),
);
const hasNoOther = computed(
  () => !isNew.value && options.value.every(({ value, disabled }) => disabled || value === path.value),
);
const showsInstaller = computed(() => wantsInstaller.value || hasNoOther.value);
// What was installed here is what the user wants.
watch(
  () => ({ all: installed.value, wasOffered: showsInstaller.value }),
  ({ all }, before) => {
    const added = all.find(({ value }) => usable(value) && before.all.every((each) => each.value !== value));
    if (!added || !before.wasOffered || before.all.length === 0) return;
    chosen.value = added.value;
    wantsInstaller.value = false;
  },
);
const rolls = computed(() => isRunning(cluster));
const backUp = ref(true);
/** As the engine decides it. */
const refusal = computed(() => {
  if (!isNew.value) return null;
  return rolls.value ? rollingRefusal(cluster, etcd.value) : dataRefusal(cluster.dataVersion, version.value);
});
const isBack = computed(
  () => !rolls.value && cluster.etcdBefore !== null && isSameEtcd(etcd.value, cluster.etcdBefore),
);
const submit = computed(() => {
  const order = compareTexts(version.value, cluster.version);
  if (!rolls.value || (isNew.value && order === 0)) return t('local.etcd.submit');
  return t(isNew.value && order < 0 ? 'local.rolling.downgrade' : 'local.rolling.upgrade');
});

async function confirm(): Promise<void> {
  if (!isNew.value || refusal.value) return;
  const [{ id, name }, sent, isJob] = [cluster, etcd.value, rolls.value];
  const outcome = await (isJob
    ? clusters.rollEtcd({ cluster: id, etcdPath: sent.path, version: sent.version, backUp: backUp.value })
    : clusters.setEtcd(id, sent.path, sent.version));
  if (!outcome.ok) {
    if (outcome.error !== null) failed.value = { path: sent.path, error: outcome.error };
    return;
  }
  open.value = false;
  if (isJob) clusters.select(id);
  else showToast({ tone: 'ok', title: t('local.etcd.done', { name, version: sent.version }) });
}
</script>

<template>
  <UiDialog
    v-model:open="open"
    :title="t('local.etcd.title', { name: cluster.name })"
    :description="rolls ? t('local.rolling.text', { version: cluster.version }) : t('local.etcd.text')"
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
      <template v-if="isNew && !refusal">
        <RollingSteps
          v-if="rolls"
          v-model="backUp"
          :cluster="cluster"
          :version="version"
          :can-go-back="path !== cluster.etcdPath && usable(cluster.etcdPath)"
        />
        <EtcdWarnings :cluster="cluster" :version="version" :is-back="isBack" />
      </template>
    </form>
    <div v-if="toolchain.ready" class="mt-3">
      <div v-if="showsInstaller" class="flex flex-col gap-3 border-t border-line pt-3">
        <p v-if="hasNoOther" class="font-medium">{{ t('local.etcd.noOther') }}</p>
        <EtcdInstaller />
      </div>
      <UiButton v-else size="sm" @click="wantsInstaller = true">{{ t('local.etcd.install') }}</UiButton>
    </div>
    <template #footer>
      <UiDialogCancel :sent="clusters.busy(`etcd ${cluster.id}`)" @leave="open = false" />
      <UiButton
        variant="primary"
        type="submit"
        :form="form"
        :busy="clusters.busy(`etcd ${cluster.id}`)"
        :disabled="!isNew || refusal !== null"
      >
        {{ submit }}
      </UiButton>
    </template>
  </UiDialog>
</template>
