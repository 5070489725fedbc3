<script setup lang="ts">
import { toText } from '@shared/bytes';
import type { ConnectionRef } from '@shared/contract/base/connection-ref';
import { computed } from 'vue';
import { nameOf } from '../../../connection/choice';
import { useConnection } from '../../../connection/current';
import KeyInput from '../../../connection/KeyInput.vue';
import KubernetesWarning from '../../../connection/KubernetesWarning.vue';
import { t } from '../../../i18n/text';
import UiField from '../../../ui/form/UiField.vue';
import UiSelect from '../../../ui/form/UiSelect.vue';
import KeyText from '../../../values/KeyText.vue';

/** Shows the original, and asks for the path and the connection of its copy. See `useTarget`. */
const { original, label, hint, mistake } = defineProps<{
  original: Uint8Array;
  label: string;
  hint?: string | undefined;
  mistake: string | null;
}>();
const connection = defineModel<ConnectionRef>('connection', { required: true });
const text = defineModel<string>('text', { required: true });
const all = useConnection();

const options = computed(() => all.connections.map(({ ref, name }) => ({ value: nameOf(ref), label: name })));
const chosen = computed({
  get: () => nameOf(connection.value),
  set(name) {
    connection.value = all.connections.find(({ ref }) => nameOf(ref) === name)?.ref ?? connection.value;
  },
});
</script>

<template>
  <p
    v-if="original.length > 0"
    class="max-h-32 overflow-y-auto rounded-md border border-line bg-sunken px-2 py-1.5 font-mono text-xs break-all select-text"
  >
    <KeyText :text="toText(original)" />
  </p>
  <UiField v-slot="field" class="wrap-anywhere" :label="label" :hint="hint" :error="mistake">
    <KeyInput v-bind="field" v-model="text" :connection="connection" />
  </UiField>
  <UiField v-if="options.length > 1" v-slot="{ id }" :label="t('contents.target.connection')">
    <UiSelect :id="id" v-model="chosen" :options="options" :label="t('contents.target.connection')" />
  </UiField>
  <KubernetesWarning :connection="connection" />
</template>
