<script setup lang="ts">
import { toText } from '@shared/bytes';
import {
  type Collisions,
  type PlanRequest,
  type PlanRow,
  type ReadyPlan,
  type RowKind,
  rowKinds,
} from '@shared/contract/changes';
import { computed, onMounted, ref, shallowRef, useTemplateRef, watch } from 'vue';
import { isSameConnection } from '../connection/choice';
import { connectionName } from '../connection/connection-name';
import { t } from '../i18n/text';
import UiSegmented from '../ui/form/UiSegmented.vue';
import { formatNumber } from '../words/format';
import type { Place } from './places';
import type { Rows } from './plan';
import PlanRows from './PlanRows.vue';
import { countOf, type Filter, rowWord } from './row-kinds';
import RowValues from './RowValues.vue';

/** A plan's counts as filters, its rows, and the values of one row. While the plan is not current, the slot takes their place. */
const { plan, isCurrent, request, asksCollisions, from, to } = defineProps<{
  plan: ReadyPlan;
  isCurrent: boolean;
  request: PlanRequest;
  asksCollisions: boolean;
  from: Place | null;
  to: Place | null;
}>();
const emit = defineEmits<{ check: [rows: Rows, isChecked: boolean]; collisions: [choice: Collisions] }>();

function nameOf(kind: RowKind, count = 1): string {
  const word = rowWord(kind, request.kind, plan.kind);
  return t(`changes.row.${word}`, {}, count);
}
const filters = computed(() => {
  const kinds = rowKinds.filter((kind) => plan.counts[kind] > 0);
  const several: readonly Filter[] = kinds.filter((kind) => kind !== 'equal').length > 1 ? ['all'] : [];
  return [...several, ...kinds].map((value) => ({
    value,
    label: t('changes.review.filter', {
      name: value === 'all' ? t('changes.review.all') : nameOf(value, plan.counts[value]),
      n: formatNumber(countOf(plan.counts, value)),
    }),
  }));
});
/** Collisions that stop the change are what the user must see first. */
const wanted = ref<string>(plan.isStopped ? 'collision' : 'all');
const filter = computed<Filter>(
  () => (filters.value.find(({ value }) => value === wanted.value) ?? filters.value[0])?.value ?? 'all',
);

const CHOICES: readonly Collisions[] = ['stop', 'skip', 'overwrite'];
const choices = computed(() => CHOICES.map((value) => ({ value, label: t(`changes.collisions.${value}`) })));
const collisions = computed(() => {
  if (!asksCollisions || !('collisions' in request) || plan.counts.collision === 0) return null;
  const word = rowWord('collision', request.kind, plan.kind) === 'conflict' ? 'changed' : 'exist';
  return { choice: request.collisions, text: t(`changes.collisions.${word}`, {}, plan.counts.collision) };
});
function choose(name: string): void {
  emit('collisions', CHOICES.find((choice) => choice === name) ?? 'stop');
}

/** Names each side of a diff by what tells it from the other one. */
const labels = computed(() => {
  const now = t('changes.review.now');
  if (!from || to?.kind !== 'connection' || request.kind === 'move')
    return { beforeLabel: now, afterLabel: t('changes.review.after') };
  const name = connectionName(to.connection);
  if (from.kind === 'file') return { beforeLabel: name, afterLabel: from.file.name };
  if (!isSameConnection(from.connection, to.connection))
    return { beforeLabel: name, afterLabel: connectionName(from.connection) };
  if (from.revision === undefined) return { beforeLabel: toText(to.prefix), afterLabel: toText(from.prefix) };
  return { beforeLabel: now, afterLabel: t('changes.review.revision', { n: formatNumber(from.revision) }) };
});

const row = shallowRef<PlanRow | null>(null);
watch(
  () => plan.plan,
  () => (row.value = null),
);
const rows = useTemplateRef<{ readonly focus: () => void }>('rows');
onMounted(() => rows.value?.focus());
</script>

<template>
  <div class="flex min-h-0 flex-1 flex-col gap-2.5">
    <div
      v-if="filters.length > 1 || collisions"
      class="flex shrink-0 flex-wrap items-center justify-between gap-x-4 gap-y-2"
    >
      <UiSegmented
        :class="{ 'opacity-50': !isCurrent }"
        :model-value="filter"
        :options="filters"
        :label="t('changes.review.show')"
        @update:model-value="wanted = $event"
      />
      <div v-if="collisions" class="flex items-center gap-2">
        <p class="text-sm font-medium text-warn" role="status">{{ collisions.text }}</p>
        <UiSegmented
          :model-value="collisions.choice"
          :options="choices"
          :label="t('changes.collisions.label')"
          @update:model-value="choose"
        />
      </div>
    </div>
    <slot v-if="!isCurrent || filters.length === 0" />
    <div
      v-else
      :key="plan.plan"
      class="grid min-h-36 flex-1 grid-rows-[minmax(0,1fr)] gap-3"
      :class="plan.kind === 'move' ? 'grid-cols-[3fr_2fr]' : 'grid-cols-2'"
    >
      <PlanRows
        ref="rows"
        :plan="plan"
        :filter="filter"
        :name-of="nameOf"
        :prefix="to?.prefix"
        :from-prefix="from?.prefix"
        @check="(which, isChecked) => emit('check', which, isChecked)"
        @show="row = $event"
      />
      <RowValues
        v-if="row && plan.connection"
        v-bind="labels"
        :connection="plan.connection"
        :plan="plan.plan"
        :row="row"
      />
    </div>
  </div>
</template>
