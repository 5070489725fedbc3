<script setup lang="ts">
import { ArrowDownToLine } from '@lucide/vue';
import { computed, useTemplateRef } from 'vue';
import { t } from '../../i18n/text';
import { formatNumber } from '../../words/format';
import UiBadge from '../../ui/UiBadge.vue';
import UiToggle from '../../ui/buttons/UiToggle.vue';
import UiListCount from '../../ui/list/UiListCount.vue';
import UiSearchInput from '../../ui/form/UiSearchInput.vue';
import UiSegmented from '../../ui/form/UiSegmented.vue';
import UiSelect from '../../ui/form/UiSelect.vue';
import { useLogFilter } from './filter';

/** The filter of the log, and how many lines it shows. */
const { nodes, length, dropped, stale } = defineProps<{
  nodes: readonly string[];
  length: number | null;
  dropped: number;
  stale: boolean;
}>();
/** The node whose log is shown; null means all. */
const node = defineModel<string | null>('node', { required: true });
const filter = useLogFilter();
const search = useTemplateRef<{ readonly focus: () => void }>('search');
defineExpose({ focusSearch: () => search.value?.focus() });

/** No node can have this name, because names become part of a path. */
const ALL = '/';
const nodeOptions = computed(() => [
  { value: ALL, label: t('logs.allNodes') },
  ...nodes.map((name) => ({ value: name, label: name })),
]);
const chosenNode = computed({
  get: () => node.value ?? ALL,
  set: (name) => (node.value = name === ALL ? null : name),
});

const levels = ['debug', 'info', 'warn', 'error'] as const;
const levelOptions = computed(() => levels.map((value) => ({ value, label: t(`logs.levels.${value}`) })));
const chosenLevel = computed({
  get: () => filter.minLevel,
  set: (value: string) => {
    const level = levels.find((each) => each === value);
    if (level) filter.minLevel = level;
  },
});
</script>

<template>
  <div
    role="toolbar"
    :aria-label="t('logs.toolbar')"
    class="flex min-h-9 items-center gap-2 border-b border-line px-3 py-1"
  >
    <div class="w-28 shrink-0">
      <UiSelect v-model="chosenNode" size="sm" :options="nodeOptions" :label="t('logs.node')" />
    </div>
    <UiSegmented v-model="chosenLevel" :options="levelOptions" :label="t('logs.level')" />
    <UiSearchInput
      ref="search"
      v-model="filter.typed"
      class="w-60 min-w-24"
      :label="t('logs.search')"
      :placeholder="t('logs.searchHint')"
    />
    <UiToggle
      v-model="filter.follow"
      :icon="ArrowDownToLine"
      :label="t('logs.follow')"
      :hint="t('logs.followHint')"
    />
    <UiBadge v-if="stale" tone="warn">{{ t('logs.stale') }}</UiBadge>
    <UiListCount
      class="ml-auto"
      :count="length === null ? '' : t('logs.lines', { n: formatNumber(length) }, length)"
      :dropped="dropped > 0 ? t('logs.dropped', { n: formatNumber(dropped) }, dropped) : null"
      :hint="t('logs.droppedHint')"
    />
  </div>
</template>
