<script setup lang="ts">
import { type Client, MAX_DELAY_MS } from '@shared/contract/clients';
import { computed, ref, useId } from 'vue';
import { useAttempt } from '../../actions/attempt';
import { t } from '../../i18n/text';
import { engine } from '../../rpc/engine';
import UiButton from '../../ui/buttons/UiButton.vue';
import { isWhole, type TypedNumber } from '../../ui/form/typed-number';
import UiField from '../../ui/form/UiField.vue';
import UiNumberInput from '../../ui/form/UiNumberInput.vue';
import UiDialog from '../../ui/overlays/UiDialog.vue';
import UiDialogCancel from '../../ui/overlays/UiDialogCancel.vue';
import UiFailure from '../../ui/UiFailure.vue';
import { formatNumber } from '../../words/format';
import { processText } from './state/client-text';

/** Asks by how much to delay a client. */
const { cluster, client } = defineProps<{ cluster: string; client: Client }>();
const emit = defineEmits<{ close: [] }>();
const { busy, error, attempt } = useAttempt();
const form = useId();

const delay = ref<TypedNumber>(client.fault?.kind === 'slow' ? client.fault.delayMs : 500);
const mistake = computed(() =>
  isWhole(delay.value, 1, MAX_DELAY_MS)
    ? null
    : t('clients.slow.invalid', { max: formatNumber(MAX_DELAY_MS) }),
);

const submit = () =>
  attempt(async () => {
    const delayMs = delay.value;
    if (!isWhole(delayMs, 1, MAX_DELAY_MS)) return;
    await engine.clients.disturb({ cluster, client: client.id, fault: { kind: 'slow', delayMs } });
    emit('close');
  });
</script>

<template>
  <UiDialog
    :open="true"
    size="sm"
    :title="t('clients.slow.title', { name: processText(client.process) })"
    @update:open="emit('close')"
  >
    <form :id="form" class="flex flex-col gap-3" @submit.prevent="submit">
      <UiField
        v-slot="field"
        :label="t('clients.slow.delay')"
        :hint="t('clients.slow.text')"
        :error="mistake"
      >
        <UiNumberInput
          v-bind="field"
          v-model="delay"
          :min="1"
          :max="MAX_DELAY_MS"
          :step="100"
          :suffix="t('clients.slow.unit')"
        />
      </UiField>
      <UiFailure v-if="error !== null" :error="error" />
    </form>
    <template #footer>
      <UiDialogCancel :sent="busy" @leave="emit('close')" />
      <UiButton type="submit" :form="form" variant="primary" :busy="busy">{{
        t('clients.slow.submit')
      }}</UiButton>
    </template>
  </UiDialog>
</template>
