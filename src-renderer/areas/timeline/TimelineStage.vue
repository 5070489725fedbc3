<script setup lang="ts">
import type { ConnectionRef } from '@shared/contract/connection-ref';
import { computed } from 'vue';
import { t } from '../../i18n/text';
import LaneChart from './chart/LaneChart.vue';
import { titleOf } from './story/sentences';
import StoryText from './story/StoryText.vue';
import { useTimeline } from './use-timeline';

/** The latest story and the lanes, for an audience. */
const { connection } = defineProps<{ connection: ConnectionRef }>();
const { told, opened, domain, cursor, follows, show, zoom, showAll } = useTimeline(connection);

/** A story stays in the picture for so long, while the presenter talks about it. Microseconds. */
const KEPT = 120e6;
const shown = computed(() => {
  const { from, to } = domain.value;
  const age = to - (told.value?.story.from ?? to);
  return follows.value && age < KEPT ? { from: Math.min(from, to - 1.15 * age), to } : domain.value;
});
</script>

<template>
  <section class="flex min-h-0 flex-1 flex-col gap-[0.4em]" :aria-label="t('story.label')">
    <h3 v-if="told" class="font-semibold">{{ titleOf(told.story) }}</h3>
    <!-- The latest sentences stay in sight. -->
    <div class="mb-auto flex min-h-0 flex-col-reverse overflow-y-auto text-[0.85em] leading-snug">
      <StoryText v-if="told" :story="told.story" />
    </div>
    <LaneChart
      class="max-h-1/2 shrink-0 overflow-y-auto [@media(max-height:700px)]:hidden"
      :opened="opened"
      :domain="shown"
      :cursor="cursor"
      @update:domain="show"
      @zoom="zoom"
      @all="showAll"
      @pick="follows = true"
      @end="follows = true"
    />
  </section>
</template>
