<script setup lang="ts">
import { computed } from 'vue';
import type { StoryLine } from '../../members/cluster-kind';
import ExplainedText from '../../words/ExplainedText.vue';

/** The cluster's latest event as the headline, and how many more failures it tolerates, in a sentence each. */
const { lines, large } = defineProps<{
  lines: readonly StoryLine[];
  /** Whether it follows the size of the text around it. */
  large?: boolean | undefined;
}>();
const sizes = computed(() =>
  large
    ? ['w-full text-[max(28px,1.3em)]', 'text-[0.8em]']
    : ['text-[18px] leading-7 @min-[1000px]:text-[20px]', 'text-base leading-5'],
);

/** Each line with its text in three parts: before what stands out, this, and after it. */
const shown = computed(() => lines.map((line) => ({ ...line, parts: partsOf(line) })));

function partsOf({ text, strong = '' }: StoryLine): readonly [string, string, string] {
  const at = strong === '' ? -1 : text.lastIndexOf(strong);
  return at < 0 ? [text, '', ''] : [text.slice(0, at), strong, text.slice(at + strong.length)];
}
</script>

<template>
  <div class="flex min-w-0 flex-wrap items-baseline gap-x-6" role="status" aria-live="polite">
    <p
      v-for="(line, index) in shown"
      :key="index"
      class="flex min-w-0 items-baseline gap-[0.4em]"
      :class="[line.icon ? '' : line.tone, sizes[Math.min(index, 1)]]"
    >
      <component
        :is="line.icon"
        v-if="line.icon"
        class="size-[1.1em] shrink-0 translate-y-[0.15em]"
        :class="line.tone"
        aria-hidden="true"
      />
      <span :data-hint="line.hint"
        ><ExplainedText :text="line.parts[0]" /><b v-if="line.parts[1]">{{ line.parts[1] }}</b
        ><ExplainedText :text="line.parts[2]"
      /></span>
    </p>
  </div>
</template>
