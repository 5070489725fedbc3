<script setup lang="ts">
import { t } from '../../../i18n/text';
import type { TypedNumber } from '../../../ui/form/typed-number';
import UiField from '../../../ui/form/UiField.vue';
import UiNumberInput from '../../../ui/form/UiNumberInput.vue';
import { useLeaseField } from './lease-field';

/** The two fields of `useLeaseInput`: the ID of a lease, and the TTL of a new one. */
defineProps<{ hint: string; error: string | null; ttlHint: string; ttlError: string | null }>();
const text = defineModel<string>({ required: true });
const ttl = defineModel<TypedNumber>('ttl', { required: true });
const leaseField = useLeaseField();
</script>

<template>
  <UiField v-slot="field" :label="t('keys.create.lease')" :hint="hint" :error="error">
    <component :is="leaseField" v-bind="field" v-model="text" mono :placeholder="t('keys.create.noLease')" />
  </UiField>
  <UiField v-slot="field" :label="t('contents.ttl.label')" :hint="ttlHint" :error="ttlError">
    <UiNumberInput v-bind="field" v-model="ttl" :min="1" :suffix="t('contents.ttl.unit')" />
  </UiField>
</template>
