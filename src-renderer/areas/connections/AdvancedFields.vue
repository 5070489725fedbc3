<script setup lang="ts">
import { ROUND_TRIP_MS } from '@shared/contract/connections';
import { PRESET_START } from '@shared/contract/kubernetes-presets';
import { computed, ref, watchEffect } from 'vue';
import { spoken } from '../../i18n/language';
import { t } from '../../i18n/text';
import UiField from '../../ui/form/UiField.vue';
import UiNumberInput from '../../ui/form/UiNumberInput.vue';
import UiTextInput from '../../ui/form/UiTextInput.vue';
import UiDisclosure from '../../ui/UiDisclosure.vue';
import { type ConnectionForm, type FormField, savedSecretFields, usesTls } from './form';
import TlsFields from './TlsFields.vue';

/** The fields that most connections leave as they are. */
const { form, errors } = defineProps<{
  form: ConnectionForm;
  errors: Readonly<Partial<Record<FormField, string>>>;
}>();
const emit = defineEmits<{ change: [part: Partial<ConnectionForm>] }>();

/** Open as long as there is something in it that matters. It never folds by itself, since the user may be typing in it. */
const isOpen = ref(false);
watchEffect(() => {
  const ofTls = form.route.preset
    ? form.serverName !== '' || form.skipVerify || 'serverName' in errors
    : usesTls(form);
  const ofMetrics = form.metricsUrls !== (form.route.preset ? PRESET_START.metricsUrl : '');
  isOpen.value ||= ofTls || ofMetrics || form.namespace !== '' || form.roundTripMs !== ROUND_TRIP_MS.usual;
});

const namespaceHint = computed(() =>
  form.saved && form.saved.namespace !== form.namespace
    ? t('connections.form.namespaceChanged')
    : t('connections.form.namespaceHint'),
);
</script>

<template>
  <UiDisclosure v-model:open="isOpen" :label="t('connections.form.advanced')">
    <div class="grid grid-cols-2 gap-x-4 gap-y-3.5">
      <TlsFields
        class="col-span-2"
        :form="form"
        :errors="errors"
        :on="usesTls(form)"
        :has-passphrase="savedSecretFields(form).has('keyPassphrase')"
        @change="(part) => emit('change', part)"
      />
      <UiField
        v-slot="field"
        :label="t('connections.form.namespace')"
        :hint="namespaceHint"
        :error="errors.namespace"
      >
        <UiTextInput
          v-bind="field"
          mono
          :placeholder="t('connections.form.namespacePlaceholder')"
          :model-value="form.namespace"
          @update:model-value="(namespace) => emit('change', { namespace })"
        />
      </UiField>
      <UiField
        v-slot="field"
        :label="t('connections.form.roundTrip')"
        :hint="t('connections.form.roundTripHint')"
        :error="errors.roundTripMs"
      >
        <UiNumberInput
          v-bind="field"
          :min="ROUND_TRIP_MS.min"
          :max="ROUND_TRIP_MS.max"
          :step="500"
          :suffix="spoken().units.ms"
          :model-value="form.roundTripMs"
          @update:model-value="(roundTripMs) => emit('change', { roundTripMs })"
        />
      </UiField>
      <UiField
        v-slot="field"
        class="col-span-2"
        :label="t('connections.form.metrics')"
        :hint="t('connections.form.metricsHint')"
        :error="errors.metricsUrls"
      >
        <UiTextInput
          v-bind="field"
          mono
          :placeholder="t('connections.form.metricsPlaceholder')"
          :model-value="form.metricsUrls"
          @update:model-value="(metricsUrls) => emit('change', { metricsUrls })"
        />
      </UiField>
    </div>
  </UiDisclosure>
</template>
