<script setup lang="ts">
import { toText } from '@shared/bytes';
import type { ConnectionRef } from '@shared/contract/base/connection-ref';
import { computed } from 'vue';
import KeyInput from '../../../connection/KeyInput.vue';
import { t } from '../../../i18n/text';
import UiField from '../../../ui/form/UiField.vue';
import UiSegmented from '../../../ui/form/UiSegmented.vue';
import { type RangeForm, rangeKinds, readRange } from './range-form';

/** Asks for one key, a prefix or a range of etcd's own keys. */
const { connection, namespace, isKindFixed } = defineProps<{
  connection: ConnectionRef;
  namespace: Uint8Array;
  isKindFixed?: boolean;
}>();
const form = defineModel<RangeForm>({ required: true });
const change = (part: Partial<RangeForm>) => (form.value = { ...form.value, ...part });

const kinds = computed(() => rangeKinds.map((value) => ({ value, label: t(`access.range.kind.${value}`) })));
/** Suggestions would lack the namespace. */
const suggesting = computed(() => (namespace.length === 0 ? connection : null));
const read = computed(() => readRange(form.value));
const mistakeIn = (field: 'key' | 'end') =>
  !read.value.ok && read.value.field === field ? read.value.mistake : null;
</script>

<template>
  <UiSegmented
    v-if="!isKindFixed"
    class="self-start"
    :model-value="form.kind"
    :options="kinds"
    :label="t('access.range.keys')"
    @update:model-value="(chosen) => change({ kind: rangeKinds.find((kind) => kind === chosen) ?? 'key' })"
  />
  <UiField
    v-slot="field"
    :label="t(`access.range.first.${form.kind}`)"
    :hint="form.kind === 'prefix' && form.key === '' ? t('access.range.everyKey') : undefined"
    :error="mistakeIn('key')"
  >
    <KeyInput
      v-bind="field"
      :model-value="form.key"
      :connection="suggesting"
      @update:model-value="(key) => change({ key })"
    />
  </UiField>
  <UiField
    v-if="form.kind === 'range'"
    v-slot="field"
    :label="t('access.range.end')"
    :hint="t('access.range.endHint')"
    :error="mistakeIn('end')"
  >
    <KeyInput
      v-bind="field"
      :model-value="form.end"
      :connection="suggesting"
      @update:model-value="(end) => change({ end })"
    />
  </UiField>
  <p v-if="namespace.length > 0" class="text-xs text-ink-muted">
    {{ t('access.range.namespace', { namespace: toText(namespace) }) }}
  </p>
</template>
