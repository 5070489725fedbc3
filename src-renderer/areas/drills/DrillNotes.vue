<script setup lang="ts">
import { Dot, Hourglass } from '@lucide/vue';
import type { Expectation } from '@shared/contract/drill-script';
import type { DrillNote } from '@shared/contract/drills';
import { computed } from 'vue';
import { formatList } from '../../i18n/list';
import { t } from '../../i18n/text';
import { outcomeLooks } from './outcome-looks';

/** What a step has done and found, in the size of the text around it. */
const { notes, awaits } = defineProps<{
  notes: readonly DrillNote[];
  awaits?: Expectation | null | undefined;
}>();

/** A step that repeats shows only its latest notes; the report has all of them. */
const MAX_NOTES = 16;
const plain = { icon: Dot, tone: 'text-ink-muted' };

function lineOf(note: DrillNote) {
  if (note.kind === 'did')
    return { ...plain, text: t(`drills.did.${note.verb}`, { nodes: formatList(note.nodes) }) };
  if (note.kind === 'done') return { ...plain, text: t(`drills.done.${note.task}`) };
  if (note.kind === 'expected') {
    const what = t(`drills.expected.${note.what}`);
    return note.isMet
      ? { ...outcomeLooks.held, text: what }
      : { ...outcomeLooks.broken, text: t('drills.unmet', { what }) };
  }
  const answer = (isAnswered: boolean) => t(isAnswered ? 'drills.works' : 'drills.fails');
  return {
    ...plain,
    text: t('drills.read', {
      ...note,
      linearizable: answer(note.linearizable),
      serializable: answer(note.serializable),
    }),
  };
}
const lines = computed(() => [
  ...notes.slice(-MAX_NOTES).map(lineOf),
  ...(awaits
    ? [{ ...plain, icon: Hourglass, text: t('drills.awaits', { what: t(`drills.expected.${awaits}`) }) }]
    : []),
]);
</script>

<template>
  <ul class="flex flex-wrap gap-x-[1.2em] pt-[0.3em]">
    <li v-for="({ icon, tone, text }, index) in lines" :key="index" class="flex items-center gap-[0.3em]">
      <component :is="icon" class="size-[1.1em] shrink-0" :class="tone" aria-hidden="true" />{{ text }}
    </li>
  </ul>
</template>
