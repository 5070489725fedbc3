<script setup lang="ts">
import { Maximize2, ZoomIn, ZoomOut } from '@lucide/vue';
import type { StoryPart } from '@shared/contract/stories';
import { MAX_LANES } from '@shared/contract/timeline';
import { computed, ref, shallowRef } from 'vue';
import { t } from '../../i18n/text';
import UiIconButton from '../../ui/buttons/UiIconButton.vue';
import UiSegmented from '../../ui/form/UiSegmented.vue';
import UiListCount from '../../ui/list/UiListCount.vue';
import UiFailure from '../../ui/UiFailure.vue';
import { formatNumber } from '../../words/format';
import LaneChart from './chart/LaneChart.vue';
import LogColumns from './LogColumns.vue';
import MomentList from './MomentList.vue';
import StoryPane from './story/StoryPane.vue';
import type { TimelineState } from './use-timeline';

/**
 * A timeline's picture with its story, its moments and its logs: beside it in the dock, below it in a replay. Slots: default and `end`,
 * in the toolbar.
 */
const { timeline, name, hasLogs } = defineProps<{
  timeline: TimelineState;
  name: string;
  hasLogs: boolean;
}>();
const { recorded, opened, follows, domain, cursor, chosenStory, told } = timeline;
const { length, dropped, error } = timeline.list;

const tabs = computed(() =>
  (['story', 'events', 'logs'] as const)
    .filter((value) => (value !== 'story' || !recorded) && (value !== 'logs' || hasLogs))
    .map((value) => ({ value, label: t(`timeline.tab.${value}`) })),
);
const tab = ref(recorded ? 'events' : 'story');
const nodes = shallowRef<readonly string[]>([]);

function showEvidence({ at, evidence }: StoryPart): void {
  chosenStory.value = told.value?.index ?? null;
  timeline.moveTo(at);
  if (evidence === null) return;
  timeline.select(evidence);
  if (tab.value === 'story') tab.value = 'events';
}

function goToEnd(): void {
  if (recorded) timeline.pick(recorded.to);
  else follows.value = true;
}
</script>

<template>
  <div class="flex min-h-0 flex-col">
    <div
      role="toolbar"
      :aria-label="t('timeline.toolbar')"
      class="flex min-h-9 shrink-0 flex-wrap items-center gap-x-2 border-b border-line px-3 py-0.5"
    >
      <slot />
      <UiIconButton size="sm" :icon="ZoomOut" :label="t('timeline.zoomOut')" @click="timeline.zoom(0.5)" />
      <UiIconButton size="sm" :icon="ZoomIn" :label="t('timeline.zoomIn')" @click="timeline.zoom(2)" />
      <UiIconButton size="sm" :icon="Maximize2" :label="t('timeline.all')" @click="timeline.showAll" />
      <slot name="end" />
      <span v-if="nodes.length >= MAX_LANES" class="text-xs text-warn">{{
        t('timeline.full', { n: nodes.length })
      }}</span>
      <UiListCount
        class="ml-auto"
        :count="opened ? t('timeline.moments', { n: formatNumber(length) }, length) : ''"
        :dropped="dropped > 0 ? t('timeline.dropped', { n: formatNumber(dropped) }) : null"
        :hint="t('timeline.droppedHint')"
      />
      <UiSegmented v-if="tabs.length > 1" v-model="tab" :options="tabs" :label="t('timeline.tab.label')" />
    </div>
    <UiFailure v-if="error !== null" class="m-3" :error="error" />
    <p v-else-if="recorded && !opened" class="m-auto text-ink-muted" role="status">
      {{ t('replay.opening') }}
    </p>
    <div v-else class="flex min-h-0 flex-1" :class="recorded ? 'flex-col' : ''">
      <LaneChart
        class="overflow-y-auto border-line"
        :class="recorded ? 'max-h-[60%] shrink-0 border-b' : 'flex-1 border-r'"
        :opened="opened"
        :domain="domain"
        :cursor="cursor"
        @update:domain="timeline.show"
        @nodes="nodes = $event"
        @pick="timeline.pick"
        @zoom="timeline.zoom"
        @all="timeline.showAll"
        @end="goToEnd"
      />
      <div class="flex min-h-0 min-w-0 divide-x divide-line" :class="tab === 'logs' ? 'flex-3' : 'flex-1'">
        <StoryPane
          v-if="recorded || tab === 'story'"
          class="min-w-0 flex-2"
          :told="told"
          :until="recorded ? (cursor ?? undefined) : undefined"
          @open="timeline.showStory"
          @evidence="showEvidence"
        />
        <MomentList v-if="tab === 'events'" class="min-w-0 flex-3" :timeline="timeline" :name="name" />
        <LogColumns
          v-if="tab === 'logs'"
          :key="nodes.join()"
          class="min-w-0 flex-4"
          :timeline="timeline"
          :nodes="nodes"
        />
      </div>
    </div>
  </div>
</template>
