<script setup lang="ts">
import { ArrowRight } from '@lucide/vue';
import type { PlanRow, ReadyPlan, RowKind } from '@shared/contract/changes';
import { type ComponentPublicInstance, computed, ref, useTemplateRef, watch } from 'vue';
import { t } from '../i18n/text';
import { engine } from '../rpc/engine';
import { useList } from '../rpc/list';
import UiVirtualList from '../ui/list/UiVirtualList.vue';
import { formatNumber, shortened } from '../words/format';
import CheckMark from './CheckMark.vue';
import type { Rows } from './plan';
import { countOf, type Filter, INKS, kindsIn } from './row-kinds';
import RowKey from './RowKey.vue';

/** The rows of a plan, with a check box for each and for all. Space checks the active row. */
const { plan, filter, nameOf, prefix, fromPrefix } = defineProps<{
  plan: ReadyPlan;
  filter: Filter;
  nameOf: (kind: RowKind) => string;
  /** What the keys begin with, and what the old names of a move begin with. */
  prefix: Uint8Array | undefined;
  fromPrefix: Uint8Array | undefined;
}>();
const emit = defineEmits<{ check: [rows: Rows, isChecked: boolean]; show: [row: PlanRow | null] }>();

const list = useList(engine.changes.rows, () => ({ plan: plan.plan, kinds: kindsIn(filter) }));
const active = ref<number | null>(null);
watch([list.view, () => list.length.value > 0], ([, hasRows]) => (active.value = hasRows ? 0 : null), {
  immediate: true,
});
watch(
  () => (active.value === null ? null : list.peek(active.value)),
  // A row that was scrolled far away is no longer loaded, and stays the shown one.
  (row) => row !== undefined && emit('show', row),
  { immediate: true },
);

const total = computed(() => countOf(plan.counts, filter));
const checked = computed(() => countOf(plan.checked, filter));
const allState = computed(() => checked.value > 0 && (checked.value === total.value || 'mixed'));

function toggle(index: number | null): void {
  const row = index === null ? undefined : list.peek(index);
  if (row && row.kind !== 'equal') emit('check', { indexes: [row.index] }, !row.isChecked);
}
function attributes(index: number) {
  return filter === 'equal' ? {} : { 'aria-checked': list.peek(index)?.isChecked ?? false };
}
/** More characters than this have no room beside a key. */
const MAX_PREVIEW = 60;
const previewOf = ({ before, after }: PlanRow) =>
  shortened((after ?? before)?.preview?.line ?? '', MAX_PREVIEW);
/** As a list, so that the template can name the row. */
const loaded = (index: number) => [list.row(index)].filter((row) => row !== undefined);

const lines = useTemplateRef<ComponentPublicInstance>('lines');
defineExpose({
  focus(): void {
    const element: unknown = lines.value?.$el;
    if (element instanceof HTMLElement) element.focus();
  },
});
</script>

<template>
  <div class="flex min-h-0 min-w-0 flex-col overflow-hidden rounded-md border border-line bg-surface">
    <div class="flex h-7 shrink-0 items-center border-b border-line text-xs text-ink-muted">
      <p v-if="filter === 'equal'" class="px-2.5">{{ t('changes.review.notWritten') }}</p>
      <button
        v-else
        type="button"
        role="checkbox"
        class="flex h-full items-center gap-2.5 px-2.5 -outline-offset-2 hover:text-ink"
        :aria-checked="allState"
        @click="emit('check', { kinds: kindsIn(filter) }, allState !== true)"
      >
        <CheckMark :state="allState" />
        {{ t('changes.review.checked', { n: formatNumber(checked), total: formatNumber(total) }) }}
      </button>
    </div>
    <div class="min-h-0 flex-1">
      <UiVirtualList
        ref="lines"
        v-model:active="active"
        :length="list.length.value"
        :row-height="24"
        :label="t('changes.review.rows')"
        :attributes="attributes"
        @keydown.space.prevent="toggle(active)"
      >
        <template #row="{ index }">
          <div
            v-for="row in loaded(index)"
            :key="row.kind"
            class="flex h-full w-0 min-w-full items-center pr-2.5"
          >
            <!-- Space in the list does the same. -->
            <!-- eslint-disable-next-line vuejs-accessibility/no-static-element-interactions, vuejs-accessibility/click-events-have-key-events -->
            <span class="flex h-full w-[34px] shrink-0 items-center pl-2.5" data-check @click="toggle(index)">
              <CheckMark v-if="row.kind !== 'equal'" :state="row.isChecked" />
            </span>
            <span class="w-16 shrink-0 text-xs font-medium" :class="INKS[row.kind]">{{
              nameOf(row.kind)
            }}</span>
            <template v-if="row.from">
              <RowKey :path="row.from" :prefix="fromPrefix" />
              <ArrowRight class="mx-1.5 size-3 shrink-0 text-ink-faint" aria-hidden="true" />
              <span class="sr-only">{{ t('changes.review.to') }}</span>
            </template>
            <RowKey :path="row.key" :prefix="prefix" />
            <span
              v-if="!row.from"
              class="min-w-0 flex-1 truncate pl-3 text-right font-mono text-xs text-ink-faint"
            >
              {{ previewOf(row) }}
            </span>
          </div>
        </template>
      </UiVirtualList>
    </div>
  </div>
</template>
