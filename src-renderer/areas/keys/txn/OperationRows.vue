<script setup lang="ts">
import { toText } from '@shared/bytes';
import type { OperationResult, TxnOperation } from '@shared/contract/txn';
import { leaseText } from '@shared/lease-id';
import { computed } from 'vue';
import { t } from '../../../i18n/text';
import KeyText from '../../../values/KeyText.vue';
import { formatNumber, shortened } from '../../../words/format';
import { previewText } from '../preview/previews';
import { operationText } from './words';

/** What one operation did, and the keys that it read or replaced. */
const { operation, result } = defineProps<{ operation: TxnOperation; result: OperationResult }>();
const emit = defineEmits<{ open: [key: Uint8Array] }>();

const summary = computed(() => {
  const { count } = result;
  if (count === null) return t('txn.result.written');
  if (operation.kind === 'put') return count === 0 ? t('txn.result.created') : t('txn.result.replaced');
  return t(
    operation.kind === 'get' ? 'txn.result.found' : 'txn.result.deleted',
    { n: formatNumber(count) },
    count,
  );
});
const titles = computed(() => [
  t('txn.field.key'),
  operation.kind === 'get' ? t('txn.result.value') : t('txn.result.previous'),
]);
const FIGURES = ['version', 'create', 'mod', 'lease'] as const;
const rows = computed(() =>
  result.rows.map(({ key, preview, version, createRevision, modRevision, lease }) => ({
    key,
    name: shortened(toText(key)),
    value: preview ? previewText(preview) : '',
    figures: [...[version, createRevision, modRevision].map(formatNumber), lease ? leaseText(lease) : ''],
  })),
);
</script>

<template>
  <div class="rounded-md border border-line">
    <p class="flex gap-3 bg-sunken px-2 py-1">
      <span class="truncate font-mono text-xs leading-5">{{ operationText(operation) }}</span>
      <span class="shrink-0 font-medium">{{ summary }}</span>
      <span v-if="result.isCut" class="shrink-0 text-warn">
        {{ t('txn.result.first', { n: formatNumber(rows.length) }) }}
      </span>
    </p>
    <div v-if="rows.length > 0" class="max-h-72 overflow-y-auto">
      <table class="w-full table-fixed text-left text-xs select-text" :aria-label="operationText(operation)">
        <thead class="sticky top-0 bg-raised text-ink-muted">
          <tr class="*:px-2 *:py-1 *:font-normal *:first-letter:uppercase">
            <th v-for="title in titles" :key="title">{{ title }}</th>
            <th v-for="figure in FIGURES" :key="figure" :class="figure === 'lease' ? 'w-36' : 'w-[11%]'">
              {{ t(`txn.target.${figure}`) }}
            </th>
          </tr>
        </thead>
        <tbody class="font-mono">
          <tr v-for="(row, at) in rows" :key="at" class="*:truncate *:px-2 *:py-0.5">
            <td>
              <button
                type="button"
                class="max-w-full truncate align-top text-accent hover:underline"
                :title="t('txn.result.open', { key: row.name })"
                @click="emit('open', row.key)"
              >
                <KeyText :text="row.name" one-line />
              </button>
            </td>
            <td>{{ row.value }}</td>
            <td v-for="(figure, index) in row.figures" :key="index">{{ figure }}</td>
          </tr>
        </tbody>
      </table>
    </div>
  </div>
</template>
