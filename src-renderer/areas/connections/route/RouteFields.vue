<script setup lang="ts">
import { kubernetesKinds } from '@shared/contract/connections';
import { presetCommand } from '@shared/contract/kubernetes-presets';
import { computed } from 'vue';
import { t } from '../../../i18n/text';
import UiField from '../../../ui/form/UiField.vue';
import UiSegmented from '../../../ui/form/UiSegmented.vue';
import UiSwitch from '../../../ui/form/UiSwitch.vue';
import UiTextInput from '../../../ui/form/UiTextInput.vue';
import type { RouteField, RouteForm } from './route-form';
import SecretField from './SecretField.vue';
import SshFields from './SshFields.vue';

/** The fields of a route that is not direct. */
const { route, saved, errors } = defineProps<{
  route: RouteForm;
  /** The fields whose secret the engine has. */
  saved: ReadonlySet<string>;
  errors: Readonly<Partial<Record<RouteField, string>>>;
}>();
const emit = defineEmits<{ change: [part: Partial<RouteForm>] }>();

const presets = computed(() =>
  kubernetesKinds.map((value) => ({ value, label: t(`routes.preset.kinds.${value}`) })),
);
function choosePreset(chosen: string): void {
  const preset = kubernetesKinds.find((each) => each === chosen);
  if (preset) emit('change', { preset });
}

const isProxy = computed(() => route.kind === 'socks5' || route.kind === 'http-proxy');
const texts = computed(() => {
  if (isProxy.value) return ['proxy', 'proxyUser'] as const;
  return route.kind === 'kubectl' ? (['pod', 'podNamespace', 'context'] as const) : [];
});
const note = computed(() =>
  route.kind === 'system-ssh' || route.kind === 'kubectl' ? t(`routes.note.${route.kind}`) : null,
);
</script>

<template>
  <section class="flex flex-col gap-3 rounded-lg border border-line p-3" :aria-label="t('routes.title')">
    <UiSegmented
      v-if="route.preset"
      :label="t('routes.preset.kind')"
      :options="presets"
      :model-value="route.preset"
      @update:model-value="choosePreset"
    />
    <div v-if="texts.length > 0" class="grid grid-cols-[3fr_2fr_2fr] gap-x-3">
      <UiField
        v-for="name in texts"
        v-slot="field"
        :key="name"
        :label="t(`routes.field.${name}`)"
        :error="errors[name]"
        :data-field="name"
      >
        <UiTextInput
          v-bind="field"
          :mono="name !== 'proxyUser'"
          :placeholder="t(`routes.placeholder.${name}`)"
          :model-value="route[name]"
          @update:model-value="(text) => emit('change', { [name]: text })"
        />
      </UiField>
      <SecretField
        v-if="isProxy"
        data-field="proxyPassword"
        :label="t('routes.field.proxyPassword')"
        :is-saved="saved.has('proxyPassword')"
        :error="errors.proxyPassword"
        :model-value="route.proxyPassword"
        @update:model-value="(proxyPassword) => emit('change', { proxyPassword })"
      />
    </div>
    <SshFields v-else :route="route" :saved="saved" :errors="errors" @change="(part) => emit('change', part)">
      <UiSwitch
        v-if="route.preset"
        class="my-1 ml-auto text-sm text-ink-muted"
        :label="t('routes.preset.systemSsh')"
        :model-value="route.kind === 'system-ssh'"
        @update:model-value="(isSystem) => emit('change', { kind: isSystem ? 'system-ssh' : 'ssh' })"
      />
    </SshFields>
    <p v-if="note" class="text-xs text-ink-faint">{{ note }}</p>
    <div v-if="route.preset" class="grid grid-cols-[5fr_2fr] gap-x-3 border-t border-line pt-3">
      <div data-field="sudoAgreed">
        <UiSwitch
          :label="t('routes.preset.sudo')"
          :hint="t('routes.preset.sudoHint')"
          :model-value="route.sudoAgreed"
          @update:model-value="(sudoAgreed) => emit('change', { sudoAgreed })"
        />
        <p v-if="errors.sudoAgreed" class="mt-1 text-xs text-danger" role="alert">{{ errors.sudoAgreed }}</p>
      </div>
      <SecretField
        data-field="sudoPassword"
        :label="t('routes.preset.sudoPassword')"
        :placeholder="t('routes.preset.sudoPasswordPlaceholder')"
        :is-saved="saved.has('sudoPassword')"
        :error="errors.sudoPassword"
        :model-value="route.sudoPassword"
        @update:model-value="(sudoPassword) => emit('change', { sudoPassword })"
      />
      <p class="col-span-2 mt-2 font-mono text-xs wrap-anywhere text-ink-faint select-text">
        {{ `sudo ${presetCommand(route.preset)}` }}
      </p>
    </div>
  </section>
</template>
