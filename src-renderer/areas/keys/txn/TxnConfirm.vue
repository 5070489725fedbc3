<script setup lang="ts">
import { toText } from '@shared/bytes';
import type { Transaction, TxnQuestion } from '@shared/contract/txn';
import { computed } from 'vue';
import { t } from '../../../i18n/text';
import UiButton from '../../../ui/buttons/UiButton.vue';
import UiBanner from '../../../ui/UiBanner.vue';
import KeyText from '../../../values/KeyText.vue';
import { formatNumber, shortened } from '../../../words/format';
import { limits, operationText } from './words';

/** Says what a transaction would delete, and whether it can be undone, before it is sent. */
const { question, transaction } = defineProps<{ question: TxnQuestion; transaction: Transaction }>();
const emit = defineEmits<{ confirm: []; cancel: [] }>();

const noUndo = computed(() => question.confirmation.noUndo);
const deletions = computed(() =>
  question.deletions.map(({ branch, index, count, keys }) => {
    const del = transaction[branch][index];
    const prefix = transaction.comparisons.length > 0 ? `${t(`txn.branch.${branch}`)}: ` : '';
    const named = { operation: prefix + (del ? operationText(del) : ''), n: formatNumber(count ?? 0) };
    const empty = count === 0 ? 'txn.confirm.none' : 'txn.confirm.unknown';
    return {
      text: count ? t('txn.confirm.count', named, count) : t(empty, named),
      keys: keys.map((key) => shortened(toText(key))),
      more: (count ?? 0) - keys.length,
    };
  }),
);
</script>

<template>
  <UiBanner
    :tone="noUndo ? 'danger' : 'warn'"
    :title="noUndo ? t('txn.confirm.final') : t('txn.confirm.deletes')"
    :text="noUndo ? t(`txn.confirm.${noUndo}`, limits()) : undefined"
  >
    <div v-for="({ text, keys, more }, at) in deletions" :key="at" class="mt-1">
      <p class="wrap-anywhere">{{ text }}</p>
      <ul class="font-mono text-xs">
        <li v-for="(key, index) in keys" :key="index" class="truncate"><KeyText :text="key" one-line /></li>
      </ul>
      <p v-if="more > 0" class="text-xs text-ink-muted">
        {{ t('txn.confirm.more', { n: formatNumber(more) }) }}
      </p>
    </div>
    <template #actions>
      <UiButton size="sm" @click="emit('cancel')">{{ t('txn.confirm.cancel') }}</UiButton>
      <UiButton size="sm" variant="danger" @click="emit('confirm')">{{ t('txn.confirm.run') }}</UiButton>
    </template>
  </UiBanner>
</template>
