<script setup lang="ts">
import { type Cluster, type NodeDatabase, quotaOf } from '@shared/contract/local';
import { computed, ref, shallowRef, useId, watch } from 'vue';
import { useAttempt } from '../../../actions/attempt';
import { t } from '../../../i18n/text';
import { engine } from '../../../rpc/engine';
import UiButton from '../../../ui/buttons/UiButton.vue';
import UiKeptInput from '../../../ui/form/UiKeptInput.vue';
import { askBeforeLeaving } from '../../../ui/form/unsaved';
import UiDialog from '../../../ui/overlays/UiDialog.vue';
import UiDialogCancel from '../../../ui/overlays/UiDialogCancel.vue';
import UiBanner from '../../../ui/UiBanner.vue';
import UiFailure from '../../../ui/UiFailure.vue';
import { formatBytes } from '../../../words/format';
import { draftOf, type TuningDraft, tuningOf, tuningProblems, useTuningForms } from './form';
import TuningFields from './TuningFields.vue';

/** Edits the tuning of a stopped cluster: the remedy for a flag that etcd refuses, or for a quota that is too small. Escape keeps the input. */
const { cluster } = defineProps<{ cluster: Cluster }>();
const open = defineModel<boolean>('open', { required: true });
const form = useId();
const { busy, error, attempt } = useAttempt({ isOpen: () => open.value });

const forms = useTuningForms();
/** An older edit must not undo what a change of etcd has done to the flags. */
const name = computed(() => `${cluster.id} ${JSON.stringify(cluster.tuning)}`);
const draft = computed(() => forms.of(name.value).typed ?? draftOf(cluster.tuning));
function change(part: Partial<TuningDraft>): void {
  forms.of(name.value).typed = { ...draft.value, ...part };
}
askBeforeLeaving(() => open.value && forms.of(name.value).typed !== null);

const isBack = ref(false);
watch(open, (isOpen) => (isBack.value = isOpen && forms.of(name.value).typed !== null), { immediate: true });
function clear(): void {
  forms.clear(name.value);
  isBack.value = false;
}

const tried = ref(false);
const errors = computed(() => {
  const problems = Object.entries(tried.value ? tuningProblems(draft.value) : {});
  return Object.fromEntries(problems.map(([field, { key, named }]) => [field, t(key, named)]));
});

const databases = shallowRef<readonly NodeDatabase[]>([]);
watch(
  open,
  async (isOpen) => {
    databases.value = isOpen ? await engine.local.databases({ cluster: cluster.id }).catch(() => []) : [];
  },
  { immediate: true },
);
const overQuota = computed(() => {
  const tuning = tuningOf(draft.value);
  if (!tuning) return null;
  const quota = quotaOf(tuning);
  const full = databases.value.find(({ folder, size }) => folder === 'data' && (size ?? 0) >= quota);
  return full?.size ? { node: full.node, size: formatBytes(full.size), quota: formatBytes(quota) } : null;
});

function finish(edited = name.value): void {
  forms.clear(edited);
  [error.value, tried.value, open.value] = [null, false, false];
}
async function save(): Promise<void> {
  const [edited, tuning] = [name.value, tuningOf(draft.value)];
  tried.value = true;
  if (!tuning) return;
  await engine.local.setTuning({ cluster: cluster.id, tuning });
  finish(edited);
}
</script>

<template>
  <UiDialog
    v-model:open="open"
    :title="t('local.tuning.title', { name: cluster.name })"
    :description="t('local.tuning.text')"
  >
    <form :id="form" novalidate class="flex flex-col gap-3" @submit.prevent="attempt(save)">
      <TuningFields :draft="draft" :errors="errors" @change="change" />
      <!-- After the fields, so that the focus does not start on Clear. -->
      <UiKeptInput v-if="isBack" class="order-first" @clear="clear" />
      <UiBanner
        v-if="overQuota"
        tone="warn"
        :title="t('local.tuning.overQuota')"
        :text="t('local.tuning.overQuotaText', overQuota)"
      />
      <p v-if="cluster.etcdBefore" class="text-xs text-ink-muted">
        {{ t('local.etcd.flagsBack', cluster.etcdBefore) }}
      </p>
      <UiFailure v-if="error" :error="error" />
    </form>
    <template #footer>
      <UiDialogCancel :sent="busy" @leave="finish()" />
      <UiButton variant="primary" type="submit" :form="form" :busy="busy">{{
        t('local.tuning.submit')
      }}</UiButton>
    </template>
  </UiDialog>
</template>
