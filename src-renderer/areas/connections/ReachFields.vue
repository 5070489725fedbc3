<script setup lang="ts">
import { connectionAccess } from '@shared/contract/connections';
import { PRESET_START } from '@shared/contract/kubernetes-presets';
import { computed } from 'vue';
import { t } from '../../i18n/text';
import UiField from '../../ui/form/UiField.vue';
import UiSelect from '../../ui/form/UiSelect.vue';
import { accessOf, type ConnectionForm, type FormField, hasTypedSecret, savedSecretFields } from './form';
import type { RouteForm } from './route/route-form';
import RouteFields from './route/RouteFields.vue';

/** "Connect through" with the fields of its route, and "Access". They are cells of a grid with two columns. */
const { form, errors, secretsKept } = defineProps<{
  form: ConnectionForm;
  errors: Readonly<Partial<Record<FormField, string>>>;
  secretsKept: boolean;
}>();
const emit = defineEmits<{ change: [part: Partial<ConnectionForm>] }>();

const KINDS = ['direct', 'ssh', 'system-ssh', 'socks5', 'http-proxy', 'kubectl'] as const;
const routes = computed(() => [
  ...KINDS.map((value) => ({ value, label: t(`routes.kinds.${value}`) })),
  { value: 'kubernetes', label: t('routes.kinds.kubernetes'), hint: t('routes.kubernetesHint') },
]);
function changeRoute(part: Partial<RouteForm>): void {
  emit('change', { route: { ...form.route, ...part } });
}
function chooseRoute(chosen: string): void {
  const kind = KINDS.find((each) => each === chosen);
  // Without the node's SSH, that address would lead to this computer.
  const dropsMetrics = form.route.preset !== null && form.metricsUrls === PRESET_START.metricsUrl;
  if (kind)
    emit('change', {
      route: { ...form.route, kind, preset: null, sudoAgreed: false },
      ...(dropsMetrics && { metricsUrls: '' }),
    });
  else if (!form.route.preset)
    emit('change', {
      route: {
        ...form.route,
        kind: form.route.kind === 'system-ssh' ? 'system-ssh' : 'ssh',
        preset: 'kubeadm',
      },
      endpoints: form.endpoints.trim() || PRESET_START.endpoint,
      metricsUrls: form.metricsUrls.trim() || PRESET_START.metricsUrl,
    });
}

const accesses = computed(() =>
  connectionAccess.options.map((value) => ({ value, label: t(`guards.access.${value}`) })),
);
function chooseAccess(chosen: string): void {
  const access = connectionAccess.options.find((each) => each === chosen);
  if (access) emit('change', { access });
}
</script>

<template>
  <UiField v-slot="{ id }" :label="t('routes.through')">
    <UiSelect
      :id="id"
      :label="t('routes.through')"
      :options="routes"
      :model-value="form.route.preset ? 'kubernetes' : form.route.kind"
      @update:model-value="chooseRoute"
    />
  </UiField>
  <UiField v-slot="{ id }" :label="t('connections.form.access')">
    <UiSelect
      :id="id"
      :label="t('connections.form.access')"
      :options="accesses"
      :model-value="accessOf(form)"
      @update:model-value="chooseAccess"
    />
  </UiField>
  <div v-if="form.route.kind !== 'direct'" class="col-span-2">
    <RouteFields
      :route="form.route"
      :saved="savedSecretFields(form)"
      :errors="errors"
      @change="changeRoute"
    />
    <p v-if="!secretsKept && hasTypedSecret(form)" class="mt-1 text-xs text-ink-faint">
      {{ t('connections.form.secretsInMemory') }}
    </p>
  </div>
</template>
