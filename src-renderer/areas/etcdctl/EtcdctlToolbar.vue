<script setup lang="ts">
import { ArrowDownToLine, Globe } from '@lucide/vue';
import { commandAreas } from '@shared/contract/etcdctl';
import { computed, useTemplateRef } from 'vue';
import { t } from '../../i18n/text';
import UiToggle from '../../ui/buttons/UiToggle.vue';
import UiListCount from '../../ui/list/UiListCount.vue';
import UiSearchInput from '../../ui/form/UiSearchInput.vue';
import UiSegmented from '../../ui/form/UiSegmented.vue';
import { formatNumber } from '../../words/format';
import { useCommandFilter } from './filter';

/** Which commands are shown, and how many. */
const { length, dropped } = defineProps<{ length: number | null; dropped: number }>();
const filter = useCommandFilter();
const search = useTemplateRef<{ readonly focus: () => void }>('search');
defineExpose({ focusSearch: () => search.value?.focus() });

const ALL = 'all';
const choices = [ALL, ...commandAreas] as const;
const options = computed(() => choices.map((value) => ({ value, label: t(`etcdctl.areas.${value}`) })));
const area = computed({
  get: () => filter.area ?? ALL,
  set: (value: string) => (filter.area = commandAreas.find((each) => each === value) ?? null),
});
</script>

<template>
  <div
    role="toolbar"
    :aria-label="t('etcdctl.toolbar')"
    class="flex min-h-9 items-center gap-2 border-b border-line px-3 py-1"
  >
    <UiSegmented v-model="area" :options="options" :label="t('etcdctl.area')" />
    <UiSearchInput
      ref="search"
      v-model="filter.typed"
      class="w-60 min-w-24"
      :label="t('etcdctl.search')"
      :placeholder="t('etcdctl.searchHint')"
    />
    <UiToggle
      v-model="filter.allConnections"
      :icon="Globe"
      :label="t('etcdctl.allConnections')"
      :hint="t('etcdctl.allConnectionsHint')"
    />
    <UiToggle
      v-model="filter.follow"
      :icon="ArrowDownToLine"
      :label="t('logs.follow')"
      :hint="t('logs.followHint')"
    />
    <UiListCount
      class="ml-auto"
      :count="length === null ? '' : t('etcdctl.count', { n: formatNumber(length) }, length)"
      :dropped="dropped > 0 ? t('etcdctl.dropped', { n: formatNumber(dropped) }, dropped) : null"
      :hint="t('etcdctl.droppedHint')"
    />
  </div>
</template>
