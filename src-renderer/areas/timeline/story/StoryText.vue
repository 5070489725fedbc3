<script setup lang="ts">
import type { Story, StoryPart } from '@shared/contract/stories';
import { computed } from 'vue';
import { t } from '../../../i18n/text';
import ExplainedText from '../../../words/ExplainedText.vue';
import { formatMicros } from '../../../words/format';
import { sentenceOf } from './sentences';

/** A story, a sentence a line, in the size of the text around it. */
const {
  story,
  until = Infinity,
  showEvidence,
} = defineProps<{
  story: Story;
  /** In a replay, what comes after this time has not happened yet. */
  until?: number | undefined;
  showEvidence?: ((part: StoryPart) => void) | undefined;
}>();

const lines = computed(() =>
  story.parts.map((part) => {
    // The time stands before the sentence.
    const sentence = sentenceOf(
      'after' in part.fact ? { ...part, fact: { ...part.fact, after: null } } : part,
    );
    const since = part.at - story.from;
    const time = since === 0 ? '0' : `${since < 0 ? '−' : '+'}${formatMicros(Math.abs(since))}`;
    return { part, sentence, time };
  }),
);
</script>

<template>
  <ol class="grid grid-cols-[auto_1fr] items-baseline gap-x-[0.7em] gap-y-[0.15em]">
    <li
      v-for="({ part, sentence, time }, index) in lines"
      :key="index"
      class="col-span-2 grid grid-cols-subgrid items-baseline"
    >
      <button
        v-if="showEvidence"
        type="button"
        class="min-h-6 min-w-6 rounded-sm text-right text-sm text-accent hover:underline"
        :data-hint="t('story.evidence')"
        :aria-description="t('story.evidenceOf', { sentence })"
        @click="showEvidence(part)"
      >
        {{ time }}
      </button>
      <span v-else class="text-right text-[0.75em] text-ink-muted">{{ time }}</span>
      <p class="min-w-0 break-words" :class="part.at > until ? 'text-ink-faint italic' : ''">
        <ExplainedText :text="sentence" />
      </p>
    </li>
  </ol>
</template>
