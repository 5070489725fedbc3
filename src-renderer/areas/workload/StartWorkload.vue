<script setup lang="ts">
import type { ConnectionRef } from '@shared/contract/base/connection-ref';
import { WORKLOAD_PREFIX, workloadLimits } from '@shared/contract/workload';
import { computed, ref, useId, watch } from 'vue';
import { useConnection } from '../../connection/current';
import { t } from '../../i18n/text';
import { isSlowLink } from '../../members/slow-link';
import { useMembers } from '../../members/members';
import WriteCancel from '../../members/WriteCancel.vue';
import { useAttempt } from '../../actions/attempt';
import { engine } from '../../rpc/engine';
import { asConfirmed } from '../../rpc/wire';
import UiButton from '../../ui/buttons/UiButton.vue';
import UiField from '../../ui/form/UiField.vue';
import UiNumberInput from '../../ui/form/UiNumberInput.vue';
import UiSegmented from '../../ui/form/UiSegmented.vue';
import UiSwitch from '../../ui/form/UiSwitch.vue';
import { showToast } from '../../ui/overlays/toast';
import UiConfirm from '../../ui/overlays/UiConfirm.vue';
import UiDialog from '../../ui/overlays/UiDialog.vue';
import UiBanner from '../../ui/UiBanner.vue';
import UiDisclosure from '../../ui/UiDisclosure.vue';
import UiFailure from '../../ui/UiFailure.vue';
import { formatBytes, formatNumber } from '../../words/format';
import { isRight, type NumberField, planOf, useWorkloadForms } from './form';
import { useWorkload } from './store';

/** Asks what a workload does, and starts it; on a remote connection after a question. */
const { connection } = defineProps<{ connection: ConnectionRef }>();
const shown = useConnection();
const members = useMembers();
const workload = useWorkload();
const form = useWorkloadForms().of(JSON.stringify(connection));
const id = useId();
const isConfirming = ref(false);
const isMoreOpen = ref(false);
/** The cluster that was shown when the form was sent. */
let clusterId: string | undefined;

const { busy, error, attempt, sender } = useAttempt({
  isOpen: () => workload.asking,
  write: { does: 'workload' },
});
watch(
  () => workload.asking,
  () => (error.value = null),
);

/** Learners answer no clients. */
const rows = computed(() => members.state?.rows.filter(({ status }) => status?.isLearner !== true) ?? []);
const isSlow = computed(() => connection.kind === 'remote' && rows.value.some(isSlowLink));
const plan = computed(() =>
  planOf(
    form,
    rows.value.map(({ endpoint }) => endpoint),
  ),
);

const pace = computed({
  get: () => form.pace,
  set: (value: string) => (form.pace = value === 'full' ? 'full' : 'rate'),
});
const paces = computed(() => [
  { value: 'rate', label: t('workload.form.rate') },
  { value: 'full', label: t('workload.form.full') },
]);
const more = computed(
  (): readonly { field: NumberField; label: string; suffix?: string; hint?: string }[] => [
    { field: 'clients', label: t('workload.form.clients') },
    { field: 'minutes', label: t('workload.form.minutes'), suffix: t('workload.form.min') },
    { field: 'keys', label: t('workload.form.keys') },
    { field: 'valueBytes', label: t('workload.form.valueBytes'), suffix: t('workload.form.bytes') },
    { field: 'seed', label: t('workload.form.seed'), hint: t('workload.form.seedHint') },
  ],
);

function errorOf(field: NumberField): string | null {
  if (isRight(field, form[field])) return null;
  const { min, max } = workloadLimits[field];
  return t('workload.form.wrong', { min: formatNumber(min), max: formatNumber(max) });
}

function talkTo(endpoint: string, on: boolean): void {
  const others = form.without.filter((each) => each !== endpoint);
  form.without = on ? others : [...others, endpoint];
}

const question = computed(() => {
  if (!plan.value) return '';
  const { perSecond, keys, valueBytes, minutes } = plan.value;
  return t('workload.confirm.text', {
    pace:
      perSecond === null
        ? t('workload.confirm.full')
        : t('workload.confirm.rate', { n: formatNumber(perSecond) }),
    keys: formatNumber(keys),
    size: formatBytes(valueBytes),
    prefix: WORKLOAD_PREFIX,
    minutes,
  });
});

// The user must not confirm for one cluster and write to another.
watch(
  () => shown.remote?.endpoints.join(),
  () => {
    if (isConfirming.value) showToast({ tone: 'warn', title: t('workload.confirm.withdrawn') });
    isConfirming.value = false;
  },
);

function submit(): void {
  if (!plan.value) {
    // What is wrong may be folded.
    isMoreOpen.value = true;
    return;
  }
  clusterId = rows.value.find(({ status, failure }) => status && !failure)?.status?.clusterId;
  if (connection.kind === 'remote') isConfirming.value = true;
  else start();
}

function start(): void {
  const asked = plan.value;
  if (!asked) return;
  void attempt(async () => {
    await engine.workload.start({ connection, clusterId, plan: asked }, asConfirmed(sender));
    workload.asking = false;
  });
}
</script>

<template>
  <UiDialog
    v-model:open="workload.asking"
    size="sm"
    :title="t('workload.form.title')"
    :description="t('workload.form.text', { prefix: WORKLOAD_PREFIX })"
  >
    <form :id="id" class="flex flex-col gap-3" novalidate @submit.prevent="submit">
      <UiBanner
        v-if="isSlow"
        tone="warn"
        :title="t('workload.form.slow')"
        :text="t('workload.form.slowText')"
      />
      <UiSegmented v-model="pace" :options="paces" :label="t('workload.form.pace')" />
      <div class="grid grid-cols-2 items-start gap-3">
        <UiField
          v-if="form.pace === 'rate'"
          v-slot="field"
          :label="t('workload.form.perSecond')"
          :error="errorOf('perSecond')"
        >
          <UiNumberInput
            v-bind="field"
            v-model="form.perSecond"
            :min="1"
            :max="workloadLimits.perSecond.max"
          />
        </UiField>
        <UiField v-slot="field" :label="t('workload.form.readPercent')" :error="errorOf('readPercent')">
          <UiNumberInput
            v-bind="field"
            v-model="form.readPercent"
            :min="0"
            :max="100"
            :step="10"
            suffix="%"
          />
        </UiField>
      </div>
      <UiDisclosure v-model:open="isMoreOpen" :label="t('workload.form.more')">
        <div class="flex flex-col gap-3">
          <div class="grid grid-cols-2 items-start gap-3">
            <UiField
              v-for="{ field, label, suffix, hint } in more"
              :key="field"
              v-slot="control"
              :label="label"
              :hint="hint"
              :error="errorOf(field)"
            >
              <UiNumberInput
                v-bind="control"
                v-model="form[field]"
                :min="workloadLimits[field].min"
                :max="workloadLimits[field].max"
                :suffix="suffix"
              />
            </UiField>
          </div>
          <fieldset v-if="rows.length > 1" class="flex flex-col gap-1.5">
            <legend class="pb-1 text-sm font-medium text-ink-muted">{{ t('workload.form.members') }}</legend>
            <div class="flex flex-wrap gap-x-5 gap-y-1.5">
              <UiSwitch
                v-for="{ endpoint, name } in rows"
                :key="endpoint"
                :label="name || endpoint"
                :model-value="!form.without.includes(endpoint)"
                @update:model-value="(on) => talkTo(endpoint, on)"
              />
            </div>
            <p
              v-if="rows.every(({ endpoint }) => form.without.includes(endpoint))"
              class="text-xs text-danger"
              role="alert"
            >
              {{ t('workload.form.noMember') }}
            </p>
          </fieldset>
        </div>
      </UiDisclosure>
      <UiFailure v-if="error !== null" :error="error" />
    </form>
    <template #footer>
      <WriteCancel :sender="sender" :sent="busy" @leave="workload.asking = false" />
      <UiButton variant="primary" type="submit" :form="id" :busy="busy">{{
        t('workload.form.submit')
      }}</UiButton>
    </template>
  </UiDialog>
  <UiConfirm
    v-model:open="isConfirming"
    :title="t('workload.confirm.title', { name: shown.name })"
    :text="question"
    :submit="t('workload.confirm.submit')"
    @confirm="start"
  />
</template>
