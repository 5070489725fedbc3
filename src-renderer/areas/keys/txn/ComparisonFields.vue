<script setup lang="ts">
import type { ConnectionRef } from '@shared/contract/base/connection-ref';
import { operators } from '@shared/contract/txn';
import { computed } from 'vue';
import KeyInput from '../../../connection/KeyInput.vue';
import { t } from '../../../i18n/text';
import { choice } from '../../../ui/form/choice';
import UiSelect from '../../../ui/form/UiSelect.vue';
import UiTextInput from '../../../ui/form/UiTextInput.vue';
import type { ComparisonRow } from './form';

/** The fields of one comparison. */
defineProps<{ connection: ConnectionRef }>();
const row = defineModel<ComparisonRow>({ required: true });

const TARGETS = ['value', 'version', 'create', 'mod', 'lease'] as const;
const target = computed(() => choice(row.value, 'target', TARGETS, (each) => t(`txn.target.${each}`)));
const operator = computed(() => choice(row.value, 'operator', operators, (each) => each));
const placeholder = computed(() => {
  if (row.value.target === 'value') return t('txn.field.value');
  return row.value.target === 'lease' ? t('txn.noLeaseIsZero') : t('txn.absentIsZero');
});
</script>

<template>
  <div class="w-36"><UiSelect v-bind="target" class="w-full" :label="t('txn.field.target')" /></div>
  <div class="min-w-48 flex-1">
    <KeyInput
      v-model="row.key"
      :connection="connection"
      :label="t('txn.field.key')"
      :placeholder="t('txn.field.key')"
    />
  </div>
  <div class="w-16"><UiSelect v-bind="operator" class="w-full" :label="t('txn.field.operator')" /></div>
  <div class="min-w-40 flex-1">
    <UiTextInput v-model="row.operand" mono :label="t('txn.field.operand')" :placeholder="placeholder" />
  </div>
</template>
