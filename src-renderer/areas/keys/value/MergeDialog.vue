<script setup lang="ts">
import { findClusterBreak } from '@marijn/find-cluster-break';
import { MASK } from '@shared/values/secrets';
import { computed, shallowReactive } from 'vue';
import { t } from '../../../i18n/text';
import UiButton from '../../../ui/buttons/UiButton.vue';
import UiSegmented from '../../../ui/form/UiSegmented.vue';
import UiDialog from '../../../ui/overlays/UiDialog.vue';
import UiDiff from '../../../ui/UiDiff.vue';
import { formatNumber, shortened } from '../../../words/format';
import { type Choice, type Conflict, mergeValues } from './merge-values';

/** Merges two edits of one text. Asks about each place that both have changed, and writes nothing. */
const { base, mine, theirs, isMasked } = defineProps<{
  base: string;
  mine: string;
  theirs: string;
  /** Whether the texts have secrets that must not be shown. The slot offers to show them. */
  isMasked?: boolean;
}>();
const emit = defineEmits<{ merged: [text: string]; close: [] }>();

/** Conflicts that are shown beyond those that are decided, and the characters shown of each side. */
const [AHEAD, SHOWN] = [20, 4000];
/** Characters that are shown before a first difference. */
const CONTEXT = 100;
const SIDES = ['theirs', 'mine'] as const;

const merge = mergeValues({ base, mine, theirs });
const { conflicts } = merge;
const choices = shallowReactive(new Map<Conflict, Choice>());
const result = computed(() => merge.result(choices));

const optionsOf = ({ allowsBoth }: Conflict) =>
  (allowsBoth ? [...SIDES, 'both' as const] : SIDES).map((value) => ({
    value,
    label: t(`values.merge.sides.${value}`),
  }));
function choose(conflict: Conflict, name: string): void {
  const chosen = optionsOf(conflict).find(({ value }) => value === name);
  if (chosen) choices.set(conflict, chosen.value);
}

/** Non-ASCII text can take quadratic time to lay out; see `shortened`. */
const shownOfSlow = Math.floor(SHOWN / Math.sqrt(Math.min(conflicts.length, AHEAD)));

/** After a long common start, it begins shortly before the first difference. */
function excerpt(part: Conflict, side: (typeof SIDES)[number]): string {
  if (part[side].length === 0) return t('values.merge.deleted');
  if (isMasked) return MASK;
  const textOf = (lines: readonly string[]) => lines.map((line) => line.replace(/\r$/, '')).join('\n');
  const texts = { theirs: textOf(part.theirs), mine: textOf(part.mine) };
  const shown = /\P{ASCII}/u.test(texts.theirs + texts.mine) ? shownOfSlow : SHOWN;
  let same = 0;
  while (same < texts.mine.length && texts.mine[same] === texts.theirs[same]) same++;
  const text =
    same > shown / 2
      ? `…${texts[side].slice(findClusterBreak(texts.mine, same - CONTEXT, false))}`
      : texts[side];
  return shortened(text, shown);
}
</script>

<template>
  <UiDialog
    open
    size="lg"
    :title="t('values.merge.title')"
    :description="t('values.merge.text', { n: formatNumber(conflicts.length) }, conflicts.length)"
    @update:open="emit('close')"
  >
    <div
      v-if="conflicts.length === 0"
      class="flex max-h-[calc(var(--window-height)-270px)] min-h-16 flex-col"
    >
      <UiDiff v-if="!isMasked" :before="merge.base" :after="result" />
    </div>
    <ol v-else class="flex flex-col gap-4">
      <li
        v-for="(part, at) in conflicts.slice(0, choices.size + AHEAD)"
        :key="at"
        class="grid grid-cols-2 gap-2"
      >
        <p v-if="part.path" class="col-span-2 font-mono text-xs break-all">{{ part.path }}</p>
        <div v-for="side in SIDES" :key="side" class="rounded-md border border-line bg-sunken p-2">
          <p class="text-xs text-ink-muted">{{ t(`values.merge.sides.${side}`) }}</p>
          <pre class="font-mono text-xs break-all whitespace-pre-wrap select-text">{{
            excerpt(part, side)
          }}</pre>
        </div>
        <UiSegmented
          :model-value="choices.get(part) ?? ''"
          :options="optionsOf(part)"
          :label="t('values.merge.conflict', { n: formatNumber(at + 1) })"
          @update:model-value="choose(part, $event)"
        />
      </li>
    </ol>
    <div class="mt-3 empty:hidden"><slot /></div>
    <template #footer>
      <p class="mr-auto text-xs text-ink-muted">{{ t('values.merge.next') }}</p>
      <UiButton @click="emit('close')">{{ t('ui.cancel') }}</UiButton>
      <UiButton variant="primary" :disabled="choices.size < conflicts.length" @click="emit('merged', result)">
        {{ t('values.merge.submit') }}
      </UiButton>
    </template>
  </UiDialog>
</template>
