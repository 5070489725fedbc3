<script setup lang="ts">
import type { Transaction, TxnDone } from '@shared/contract/txn';
import { computed } from 'vue';
import { t } from '../../../i18n/text';
import UiButton from '../../../ui/buttons/UiButton.vue';
import UiBadge from '../../../ui/UiBadge.vue';
import UiBanner from '../../../ui/UiBanner.vue';
import { formatNumber } from '../../../words/format';
import OperationRows from './OperationRows.vue';
import { comparisonText } from './words';

/** Which branch ran, which comparisons held, and what each operation did. */
const { done, transaction } = defineProps<{ done: TxnDone; transaction: Transaction }>();
const emit = defineEmits<{ open: [key: Uint8Array]; undo: [change: string] }>();

const title = computed(() => {
  const key = transaction.comparisons.length === 0 ? 'ran' : done.branch;
  return t(`txn.result.${key}`, { revision: formatNumber(done.revision) });
});
const operations = computed(() =>
  transaction[done.branch].flatMap((operation, at) => {
    const result = done.results[at];
    return result ? { operation, result } : [];
  }),
);
</script>

<template>
  <UiBanner
    :tone="done.branch === 'success' ? 'ok' : 'warn'"
    :title="title"
    :text="done.held ? undefined : t('txn.result.notWhich')"
  >
    <ul v-if="done.held" class="flex flex-col">
      <li v-for="(comparison, at) in transaction.comparisons" :key="at" class="mt-1 flex items-center gap-2">
        <UiBadge v-if="done.held[at]" tone="ok">{{ t('txn.result.held') }}</UiBadge>
        <UiBadge v-else tone="danger">{{ t('txn.result.failed') }}</UiBadge>
        <span class="truncate font-mono text-xs">{{ comparisonText(comparison) }}</span>
      </li>
    </ul>
    <template v-if="done.change" #actions>
      <UiButton size="sm" @click="emit('undo', done.change)">{{ t('changes.undo.now') }}</UiButton>
    </template>
  </UiBanner>
  <OperationRows
    v-for="(each, at) in operations"
    :key="at"
    v-bind="each"
    @open="(key) => emit('open', key)"
  />
</template>
