<script setup lang="ts">
import { leaseText } from '@shared/lease-id';
import type { ConnectionRef } from '@shared/contract/base/connection-ref';
import { MAX_TTL } from '@shared/contract/leases';
import { computed, ref, toRefs, useId, watch } from 'vue';
import { failureSentence } from '../../i18n/failure-text';
import { t } from '../../i18n/text';
import { useAttempt } from '../../actions/attempt';
import { engine } from '../../rpc/engine';
import { failureOf } from '../../rpc/failure';
import { showToast } from '../../ui/overlays/toast';
import UiButton from '../../ui/buttons/UiButton.vue';
import UiDialog from '../../ui/overlays/UiDialog.vue';
import WriteCancel from '../../members/WriteCancel.vue';
import UiFailure from '../../ui/UiFailure.vue';
import UiField from '../../ui/form/UiField.vue';
import UiNumberInput from '../../ui/form/UiNumberInput.vue';
import UiSegmented from '../../ui/form/UiSegmented.vue';
import UiSwitch from '../../ui/form/UiSwitch.vue';
import UiTextInput from '../../ui/form/UiTextInput.vue';
import { formatNumber } from '../../words/format';
import { checkGrant, fieldOfFailure, useGrantForms } from './grant-form';
import { decimalText, readId } from './lease-id';
import { formatSeconds } from './time/lease-time';
import { useLeases } from './store';

/**
 * Asks for a new lease. Input is kept until the lease is granted, even when the user leaves the area. A
 * failure is shown beside its field. Remounted for each connection.
 */
const { connection } = defineProps<{ connection: ConnectionRef }>();
const emit = defineEmits<{ granted: [id: string] }>();
const open = defineModel<boolean>('open', { required: true });
const leases = useLeases();
const form = useId();

const forms = useGrantForms();
const formName = JSON.stringify(connection);
const { ttl, id, form: idForm, keep } = toRefs(forms.of(formName));
const tried = ref(false);
const {
  busy,
  error: failed,
  attempt,
  sender,
} = useAttempt({ isOpen: () => open.value, write: { does: 'grant' } });
watch([ttl, id, idForm], () => (failed.value = null));
watch(open, () => {
  tried.value = false;
  failed.value = null;
});

const chosenForm = computed({
  get: () => idForm.value,
  set: (value: string) => (idForm.value = value === 'decimal' ? 'decimal' : 'hex'),
});
const idForms = computed(() => [
  { value: 'hex', label: t('leases.grant.hex') },
  { value: 'decimal', label: t('leases.grant.decimal') },
]);
const checked = computed(() => checkGrant({ ttl: ttl.value, id: id.value, form: idForm.value }));
const failedField = computed(() => fieldOfFailure(failureOf(failed.value)));

function errorOf(field: 'ttl' | 'id'): string | null {
  if (failed.value !== null && failedField.value === field) return failureSentence(failed.value);
  const mistake = checked.value.ok ? undefined : checked.value.mistakes.find((each) => each.field === field);
  // An empty field is not a mistake before the user tries to submit it.
  if (!mistake || (field === 'ttl' && ttl.value === null && !tried.value)) return null;
  return t(`leases.grant.wrong.${mistake.reason}`, { max: formatNumber(MAX_TTL) });
}
/** The same ID in its other notation, or the time in larger units. */
const idHint = computed(() => {
  const read = readId(id.value, idForm.value);
  if (read.kind !== 'id') return t('leases.grant.idHint');
  return t('leases.grant.idBoth', { hex: leaseText(read.id), decimal: decimalText(read.id) });
});
const ttlHint = computed(() =>
  checked.value.ok && checked.value.ttl >= 120
    ? t('leases.grant.ttlLong', { time: formatSeconds(checked.value.ttl) })
    : t('leases.grant.ttlHint'),
);

async function submit(): Promise<void> {
  tried.value = true;
  if (!checked.value.ok) return;
  const { ttl: seconds, id: wanted } = checked.value;
  await attempt(async () => {
    // The grant can wait long for a leader, while the user goes on to another connection.
    const [at, isKept] = [connection, keep.value];
    const clearSent = forms.clearLater(formName);
    const granted = await engine.leases.grant({ connection: at, ttl: seconds, id: wanted }, sender);
    const isLeftAlone = isKept && !(await leases.keepGrantedAlive(granted.id, at));
    const lengthened =
      granted.ttl === seconds ? undefined : t('leases.grant.lengthened', { time: formatSeconds(seconds) });
    open.value = false;
    clearSent();
    showToast({
      tone: isLeftAlone ? 'warn' : 'ok',
      title: t('leases.grant.done', { id: leaseText(granted.id), time: formatSeconds(granted.ttl) }),
      text: isLeftAlone ? t('leases.grant.notKept') : lengthened,
    });
    emit('granted', granted.id);
  });
}
</script>

<template>
  <UiDialog
    v-model:open="open"
    size="sm"
    :title="t('leases.grant.title')"
    :description="t('leases.grant.text')"
  >
    <form :id="form" class="flex flex-col gap-3" novalidate @submit.prevent="submit">
      <UiField v-slot="field" :label="t('leases.grant.ttl')" :hint="ttlHint" :error="errorOf('ttl')">
        <UiNumberInput
          v-bind="field"
          v-model="ttl"
          class="max-w-40"
          :min="1"
          :max="MAX_TTL"
          :suffix="t('leases.grant.seconds')"
        />
      </UiField>
      <UiField v-slot="field" :label="t('leases.grant.id')" :hint="idHint" :error="errorOf('id')">
        <div class="flex items-center gap-2">
          <UiTextInput v-bind="field" v-model="id" mono :placeholder="t('leases.grant.idPlaceholder')" />
          <UiSegmented
            v-model="chosenForm"
            :options="idForms"
            :label="t('leases.grant.idForm')"
            class="shrink-0"
          />
        </div>
      </UiField>
      <UiSwitch v-model="keep" :label="t('leases.grant.keep')" :hint="t('leases.grant.keepHint')" />
      <UiFailure v-if="failed !== null && failedField === null" :error="failed" />
    </form>
    <template #footer>
      <WriteCancel :sender="sender" :sent="busy" @leave="open = false" />
      <UiButton variant="primary" type="submit" :form="form" :busy="busy">{{
        t('leases.grant.submit')
      }}</UiButton>
    </template>
  </UiDialog>
</template>
