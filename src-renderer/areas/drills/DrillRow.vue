<script setup lang="ts">
import type { ListedDrill } from '@shared/contract/drills';
import { computed, useId } from 'vue';
import { t } from '../../i18n/text';
import UiBadge from '../../ui/UiBadge.vue';
import { durationText, resultText } from './facts';
import { summaryLooks } from './outcome-looks';

/** A drill in the list, with its duration and its last result. */
const { drill } = defineProps<{ drill: ListedDrill; isShown: boolean; isEdited: boolean }>();
const facts = useId();
const last = computed(
  () => drill.last && { ...summaryLooks[drill.last.summary], text: resultText(drill.last) },
);
</script>

<template>
  <div
    class="flex items-center gap-2 border-l-2 pr-3 hover:bg-hover"
    :class="isShown ? 'border-accent bg-hover font-medium' : 'border-transparent'"
  >
    <button
      type="button"
      class="min-h-7 min-w-0 flex-1 py-0.5 pl-3 text-left break-words focus-visible:-outline-offset-2"
      :aria-current="isShown"
      :aria-describedby="facts"
    >
      {{ drill.title }}
    </button>
    <span
      :id="facts"
      class="flex shrink-0 items-center gap-2 text-xs font-normal text-ink-muted tabular-nums"
    >
      <UiBadge v-if="isEdited" tone="neutral">{{ t('drills.edited') }}</UiBadge>
      <template v-else-if="drill.seconds !== null">{{ durationText(drill.seconds) }}</template>
      <span v-if="last" role="img" :aria-label="last.text" :data-hint="last.text">
        <component :is="last.icon" class="size-4" :class="last.tone" aria-hidden="true" />
      </span>
      <span v-else class="size-4" />
    </span>
  </div>
</template>
