<script setup lang="ts">
import { Lock, LockOpen, TriangleAlert } from '@lucide/vue';
import { computed, useId } from 'vue';
import { t } from '../../i18n/text';
import UiField from '../../ui/form/UiField.vue';
import UiSwitch from '../../ui/form/UiSwitch.vue';
import UiTextInput from '../../ui/form/UiTextInput.vue';
import type { ConnectionForm, FormField } from './form';
import PathField from '../../app/PathField.vue';
import SecretField from './route/SecretField.vue';

/** How we verify the servers and how we identify ourselves. Nothing to set while no endpoint uses TLS. */
const { form, errors, on, hasPassphrase } = defineProps<{
  form: ConnectionForm;
  errors: Readonly<Partial<Record<FormField, string>>>;
  on: boolean;
  /** Whether the engine has a passphrase for the key. */
  hasPassphrase: boolean;
}>();
const emit = defineEmits<{ change: [part: Partial<ConnectionForm>] }>();
const title = useId();
const intro = computed(() => {
  if (form.route.preset) return t('routes.preset.tls');
  return on ? t('connections.form.tlsOn') : t('connections.form.tlsOff');
});
</script>

<template>
  <section class="rounded-lg border border-line p-3" :aria-labelledby="title">
    <h3 :id="title" class="flex items-center gap-1.5 text-sm font-medium">
      <component :is="on ? Lock : LockOpen" class="size-3.5 text-ink-muted" aria-hidden="true" />
      {{ t('connections.form.tls') }}
    </h3>
    <p class="mt-0.5 text-xs text-ink-faint">
      {{ intro }}
    </p>
    <div v-if="on" class="mt-3 grid grid-cols-2 gap-x-4 gap-y-3">
      <PathField
        v-if="!form.route.preset"
        :label="t('connections.form.ca')"
        :placeholder="t('connections.form.caPlaceholder')"
        :error="errors.ca"
        :model-value="form.ca"
        @update:model-value="(ca) => emit('change', { ca })"
      />
      <UiField
        v-slot="field"
        :label="t('connections.form.serverName')"
        :hint="t('connections.form.serverNameHint')"
        :error="errors.serverName"
      >
        <UiTextInput
          v-bind="field"
          :placeholder="t('connections.form.serverNamePlaceholder')"
          :model-value="form.serverName"
          @update:model-value="(serverName) => emit('change', { serverName })"
        />
      </UiField>
      <PathField
        v-if="!form.route.preset"
        :label="t('connections.form.certificate')"
        :placeholder="t('connections.form.filePlaceholder')"
        :error="errors.certificate"
        :model-value="form.certificate"
        @update:model-value="(certificate) => emit('change', { certificate })"
      />
      <PathField
        v-if="!form.route.preset"
        :label="t('connections.form.key')"
        :placeholder="t('connections.form.filePlaceholder')"
        :error="errors.key"
        :model-value="form.key"
        @update:model-value="(key) => emit('change', { key })"
      />
      <SecretField
        v-if="!form.route.preset && form.key.trim() !== ''"
        class="col-start-2"
        data-field="keyPassphrase"
        :label="t('connections.form.keyPassphrase')"
        :placeholder="t('routes.ssh.passphrasePlaceholder')"
        :is-saved="hasPassphrase"
        :error="errors.keyPassphrase"
        :model-value="form.keyPassphrase"
        @update:model-value="(keyPassphrase) => emit('change', { keyPassphrase })"
      />
      <div
        class="col-span-2 flex items-start gap-2 rounded-md border px-2.5 py-2"
        :class="form.skipVerify ? 'border-danger/45 bg-danger/8' : 'border-transparent px-0'"
      >
        <UiSwitch
          class="flex-1"
          :label="t('connections.form.skipVerify')"
          :hint="t('connections.form.skipVerifyHint')"
          :model-value="form.skipVerify"
          @update:model-value="(skipVerify) => emit('change', { skipVerify })"
        />
        <TriangleAlert v-if="form.skipVerify" class="mt-0.5 size-4 text-danger" aria-hidden="true" />
      </div>
    </div>
  </section>
</template>
