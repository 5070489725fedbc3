<script setup lang="ts">
import { fromText, toText } from '@shared/bytes';
import type { ConnectionRef } from '@shared/contract/base/connection-ref';
import type { CompiledSchema } from '@shared/contract/schemas';
import { computed, ref, shallowRef, watch } from 'vue';
import KeyInput from '../../../connection/KeyInput.vue';
import { t } from '../../../i18n/text';
import { useAttempt } from '../../../actions/attempt';
import { engine } from '../../../rpc/engine';
import UiButton from '../../../ui/buttons/UiButton.vue';
import UiCombobox from '../../../ui/form/UiCombobox.vue';
import UiField from '../../../ui/form/UiField.vue';
import UiTextInput from '../../../ui/form/UiTextInput.vue';
import UiDialog from '../../../ui/overlays/UiDialog.vue';
import UiFailure from '../../../ui/UiFailure.vue';
import BindingList from './BindingList.vue';
import SchemaFiles from './SchemaFiles.vue';

/** Binds protobuf messages to keys. It stays open after a binding, because one schema often serves several. */
const { connection, path } = defineProps<{ connection: ConnectionRef; path: Uint8Array }>();
const open = defineModel<boolean>('open', { required: true });
const SUGGESTED = 50;
const { busy, error, attempt } = useAttempt();

const schema = shallowRef<CompiledSchema | null>(null);
const type = ref('');
const prefix = ref(toText(path));
const suffix = ref('');
const isSubmitted = ref(false);
watch([schema, type], () => (isSubmitted.value = false));

const types = computed(() => schema.value?.types ?? []);
watch(types, ([first, second]) => {
  if (first && !second) type.value = first;
});
const search = ref('');
const found = computed(() =>
  types.value.filter((each) => each.toLowerCase().includes(search.value.toLowerCase())),
);
const options = computed(() => found.value.slice(0, SUGGESTED).map((value) => ({ value, label: value })));
const typeError = computed(() =>
  isSubmitted.value && schema.value && !types.value.includes(type.value) ? t('schemas.type.unknown') : null,
);
const errorIn = (text: string) => (fromText(text).ok ? null : t('schemas.badEscape'));

async function submit(): Promise<void> {
  isSubmitted.value = true;
  const [start, end] = [fromText(prefix.value), fromText(suffix.value)];
  if (!schema.value || typeError.value || !start.ok || !end.ok) return;
  const binding = { prefix: start.bytes, suffix: end.bytes, type: type.value, set: schema.value.set };
  await attempt(() => engine.values.schemas.add({ connection, ...binding }));
}
</script>

<template>
  <UiDialog v-model:open="open" size="lg" :title="t('schemas.title')" :description="t('schemas.description')">
    <form class="flex flex-col gap-3" novalidate @submit.prevent="submit">
      <SchemaFiles v-model="schema" :missed="isSubmitted && !schema" />
      <UiField v-slot="field" :label="t('schemas.type.label')" :error="typeError">
        <UiCombobox
          v-bind="field"
          v-model="type"
          mono
          :options="options"
          :list-label="t('schemas.type.list')"
          :note="found.length > SUGGESTED ? t('schemas.type.more') : null"
          @search="(text) => (search = text ?? '')"
          @choose="(chosen) => (type = chosen)"
        />
      </UiField>
      <div class="grid grid-cols-[3fr_2fr] gap-3">
        <UiField
          v-slot="field"
          :label="t('schemas.prefix')"
          :hint="t('schemas.prefixHint')"
          :error="errorIn(prefix)"
        >
          <KeyInput v-bind="field" v-model="prefix" :connection="connection" />
        </UiField>
        <UiField
          v-slot="field"
          :label="t('schemas.suffix')"
          :hint="t('schemas.suffixHint')"
          :error="errorIn(suffix)"
        >
          <UiTextInput v-bind="field" v-model="suffix" mono />
        </UiField>
      </div>
      <UiFailure v-if="error" :error="error" />
      <UiButton class="self-end" variant="primary" type="submit" :busy="busy">{{
        t('schemas.bind')
      }}</UiButton>
    </form>
    <BindingList class="mt-4 border-t border-line pt-3" :connection="connection" />
  </UiDialog>
</template>
