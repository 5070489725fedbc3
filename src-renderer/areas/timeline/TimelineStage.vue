<script setup lang="ts">
import type { ConnectionRef } from '@shared/contract/base/connection-ref';
import { computed } from 'vue';
import { t } from '../../i18n/text';
import { useWindowSize } from '../../ui/scale';
import LaneChart from './chart/LaneChart.vue';
import { sentenceOf, titleOf } from './story/sentences';
import StoryText from './story/StoryText.vue';
import { useTimeline } from './use-timeline';

/** The latest story and the lanes, for an audience. */
const { connection } = defineProps<{ connection: ConnectionRef }>();
const { told, opened, domain, cursor } = useTimeline(connection);

/** A story stays in the picture for this long, while the presenter talks about it. Microseconds. */
const KEPT = 120e6;
/** What is shown of the time before it, at least. */
const LEAD_IN = 2e6;
const shown = computed(() => {
  const { to } = domain.value;
  const age = to - (told.value?.story.from ?? to);
  return age < KEPT ? { from: to - 1.15 * age - LEAD_IN, to } : domain.value;
});

/** The lanes grow with the window, as the text does, from this size on. */
const SMALL_WINDOW = { width: 1280, height: 800 };
const windowSize = useWindowSize();
const magnified = computed(() => {
  const { width, height } = windowSize.value;
  return Math.max(1, Math.min(width / SMALL_WINDOW.width, height / SMALL_WINDOW.height));
});

/** Characters that fit in full size, about. The room that a text needs grows with the square of its size. */
const FITTING = 430;
const fontSize = computed(() => {
  const length = told.value?.story.parts.reduce((sum, part) => sum + sentenceOf(part).length + 15, 0) ?? 0;
  return `max(13px, ${0.85 * Math.min(1, Math.sqrt(FITTING / length))}em)`;
});
</script>

<template>
  <section class="flex min-h-0 flex-1 flex-col gap-[0.4em]" :aria-label="t('story.label')">
    <h3 v-if="told" class="font-semibold wrap-anywhere">{{ titleOf(told.story) }}</h3>
    <!-- The latest sentences stay in view. -->
    <div class="mb-auto flex min-h-0 flex-col-reverse overflow-y-auto leading-snug" :style="{ fontSize }">
      <StoryText v-if="told" :story="told.story" />
    </div>
    <LaneChart
      class="shrink-0 [@media(max-height:700px)]:hidden"
      :opened="opened"
      :domain="shown"
      :cursor="cursor"
      :magnified="magnified"
      inert
    />
  </section>
</template>
