<script setup lang="ts">
import type { ConnectionRef } from '@shared/contract/base/connection-ref';
import { computed } from 'vue';
import KeyInput from '../../../connection/KeyInput.vue';
import { t } from '../../../i18n/text';
import { choice } from '../../../ui/form/choice';
import UiSelect from '../../../ui/form/UiSelect.vue';
import UiTextInput from '../../../ui/form/UiTextInput.vue';
import type { OperationRow } from './form';

/** The fields of one operation. */
defineProps<{ connection: ConnectionRef }>();
const row = defineModel<OperationRow>({ required: true });

const KINDS = ['put', 'get', 'del', 'touch'] as const;
const SPANS = ['key', 'prefix', 'range', 'from'] as const;
const RETURNS = ['values', 'keys', 'count'] as const;
const LEASES = ['none', 'keep', 'id'] as const;
const kind = computed(() => choice(row.value, 'kind', KINDS, (each) => t(`txn.kind.${each}`)));
const span = computed(() => choice(row.value, 'span', SPANS, (each) => t(`txn.span.${each}`)));
const returns = computed(() => choice(row.value, 'returns', RETURNS, (each) => t(`txn.returns.${each}`)));
const lease = computed(() => choice(row.value, 'lease', LEASES, (each) => t(`txn.lease.${each}`)));

const isPut = computed(() => row.value.kind === 'put' || row.value.kind === 'touch');
const keyName = computed(() =>
  !isPut.value && row.value.span === 'prefix' ? t('txn.field.prefix') : t('txn.field.key'),
);
const hasMore = computed(() => Object.keys(row.value.more).length > 0);
const named = (field: 'value' | 'leaseId' | 'end' | 'limit') => ({
  label: t(`txn.field.${field}`),
  placeholder: t(`txn.field.${field}`),
});
</script>

<template>
  <div class="w-36"><UiSelect v-bind="kind" class="w-full" :label="t('txn.field.kind')" /></div>
  <div class="min-w-48 flex-1">
    <KeyInput v-model="row.key" :connection="connection" :label="keyName" :placeholder="keyName" />
  </div>
  <template v-if="isPut">
    <div v-if="row.kind === 'put'" class="min-w-40 flex-1">
      <UiTextInput v-model="row.value" mono v-bind="named('value')" />
    </div>
    <div class="w-32"><UiSelect v-bind="lease" class="w-full" :label="t('txn.field.lease')" /></div>
    <div v-if="row.lease === 'id'" class="w-40">
      <UiTextInput v-model="row.leaseId" mono v-bind="named('leaseId')" />
    </div>
  </template>
  <template v-else>
    <div class="w-32"><UiSelect v-bind="span" class="w-full" :label="t('txn.field.span')" /></div>
    <div v-if="row.span === 'range'" class="min-w-40 flex-1">
      <KeyInput v-model="row.end" :connection="connection" v-bind="named('end')" />
    </div>
    <template v-if="row.kind === 'get'">
      <div v-if="row.span !== 'key'" class="w-20">
        <UiTextInput v-model="row.limit" v-bind="named('limit')" />
      </div>
      <div class="w-32"><UiSelect v-bind="returns" class="w-full" :label="t('txn.field.returns')" /></div>
      <p v-if="hasMore" class="w-full text-xs text-ink-muted">{{ t('txn.moreOptions') }}</p>
    </template>
  </template>
</template>
