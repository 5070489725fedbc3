<script setup lang="ts">
import type { ConnectionRef } from '@shared/contract/base/connection-ref';
import { branches } from '@shared/contract/txn';
import { t } from '../../../i18n/text';
import ComparisonFields from './ComparisonFields.vue';
import { type Form, newComparison, newOperation } from './form';
import OperationFields from './OperationFields.vue';
import type { RowMistake } from './read-form';
import TxnBlock from './TxnBlock.vue';

/** A transaction as fields: If, Then and Else. */
defineProps<{ connection: ConnectionRef; mistakes: ReadonlyMap<number, RowMistake> }>();
const form = defineModel<Form>({ required: true });
</script>

<template>
  <TxnBlock
    v-slot="{ row }"
    v-model="form.comparisons"
    :title="t('txn.comparisons')"
    :add-label="t('txn.addComparison')"
    :row-label="(n) => t('txn.comparisonNumber', { n })"
    :new-row="newComparison"
    :mistakes="mistakes"
  >
    <ComparisonFields :model-value="row" :connection="connection" />
  </TxnBlock>
  <TxnBlock
    v-for="branch in branches"
    :key="branch"
    v-slot="{ row }"
    v-model="form[branch]"
    ordered
    :title="t(`txn.branch.${branch}`)"
    :add-label="t('txn.addOperation')"
    :row-label="(n) => t('txn.operationNumber', { branch: t(`txn.branch.${branch}`), n })"
    :new-row="() => newOperation('put')"
    :mistakes="mistakes"
  >
    <OperationFields :model-value="row" :connection="connection" />
  </TxnBlock>
</template>
