<script setup lang="ts" generic="Row extends { readonly id: number }">
import { ArrowUp, Plus, X } from '@lucide/vue';
import { MAX_ENTRIES } from '@shared/contract/txn';
import { nextTick, useId, useTemplateRef } from 'vue';
import { t } from '../../../i18n/text';
import UiButton from '../../../ui/buttons/UiButton.vue';
import UiIconButton from '../../../ui/buttons/UiIconButton.vue';
import type { RowMistake } from './read-form';
import { mistakeText } from './words';

/** The comparisons or a branch, as rows that can be added and removed. The slot has the fields of a row. */
const { newRow, mistakes } = defineProps<{
  title: string;
  addLabel: string;
  /** The accessible name of a row, by its number from 1. */
  rowLabel: (n: number) => string;
  newRow: () => Row;
  /** Whether the order of its rows matters. */
  ordered?: boolean;
  mistakes: ReadonlyMap<number, RowMistake>;
}>();
const rows = defineModel<Row[]>({ required: true });
defineSlots<{ default(props: { row: Row }): unknown }>();
const heading = useId();
const block = useTemplateRef<HTMLElement>('block');

function problemOf({ id }: Row): string {
  const mistake = mistakes.get(id);
  return mistake ? mistakeText(mistake) : '';
}

/** A row that is added, moved or removed takes the focus to its key, or to the button that adds one. */
async function change(to: Row[], focused: number): Promise<void> {
  rows.value = to;
  await nextTick();
  const row = block.value?.querySelectorAll('[role=group]')[focused];
  (row?.querySelector('input') ?? block.value?.querySelector<HTMLElement>(':scope > button'))?.focus();
}
const add = () => change([...rows.value, newRow()], rows.value.length);
const without = (row: Row) => rows.value.filter((each) => each !== row);
const remove = (row: Row, at: number) => change(without(row), at);
function moveUp(row: Row, at: number): Promise<void> {
  const others = without(row);
  others.splice(at - 1, 0, row);
  return change(others, at - 1);
}
</script>

<template>
  <section class="flex gap-3" :aria-labelledby="heading">
    <h3 :id="heading" class="w-10 shrink-0 pt-1 font-semibold">{{ title }}</h3>
    <div ref="block" class="flex min-w-0 flex-1 flex-col items-start gap-2">
      <div v-for="(row, at) in rows" :key="row.id" class="w-full" role="group" :aria-label="rowLabel(at + 1)">
        <div class="flex items-start gap-1">
          <div class="flex min-w-0 flex-1 flex-wrap gap-2"><slot :row="row" /></div>
          <UiIconButton
            v-if="ordered"
            :icon="ArrowUp"
            :label="t('txn.moveUp')"
            :disabled="at === 0"
            @click="moveUp(row, at)"
          />
          <UiIconButton :icon="X" :label="t('txn.remove')" @click="remove(row, at)" />
        </div>
        <p v-if="mistakes.has(row.id)" class="mt-1 text-xs text-danger" role="alert">{{ problemOf(row) }}</p>
      </div>
      <UiButton size="sm" variant="ghost" :icon="Plus" :disabled="rows.length >= MAX_ENTRIES" @click="add">
        {{ addLabel }}
      </UiButton>
    </div>
  </section>
</template>
