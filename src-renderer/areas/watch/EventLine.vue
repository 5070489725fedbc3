<script setup lang="ts">
import { Plus, RotateCw, Trash2, TriangleAlert } from '@lucide/vue';
import type { WatchRow } from '@shared/contract/watch';
import { leaseText } from '@shared/lease-id';
import { computed } from 'vue';
import { t } from '../../i18n/text';
import KeyText from '../../values/KeyText.vue';
import { withBreakSigns } from '../../values/line-breaks';
import { formatClockMs, formatNumber } from '../../words/format';
import { inlineDiff, type Piece, shortText } from './event-text';
import type { EventColumn } from './columns';
import { markerText } from './marker-text';
import { type RowTexts, useRowTexts } from './row-texts';

/** One event of a watch in one row, or something that happened to the watch itself. Undefined while it loads. */
const { watchId, row, columns, withPrevious } = defineProps<{
  watchId: string;
  row: WatchRow | undefined;
  columns: readonly EventColumn[];
  /** Whether the watch asks for previous values. */
  withPrevious?: boolean | undefined;
}>();

const looks = {
  created: 'text-ok',
  modified: 'text-ink-muted',
  deleted: 'text-danger',
} as const;
const pieceLooks = {
  same: '',
  removed: 'bg-danger/20 whitespace-pre text-ink line-through decoration-danger',
  added: 'bg-ok/20 whitespace-pre text-ink no-underline forced-colors:underline',
} as const;
const tags = { same: 'span', removed: 'del', added: 'ins' } as const;

const event = computed(() => (row?.kind === 'event' ? row : null));
const marker = computed(() => (row?.kind === 'marker' ? row.marker : null));
const isLoss = computed(
  () =>
    marker.value &&
    ['missed', 'uncertain', 'other-history', 'other-cluster', 'ended'].includes(marker.value.kind),
);
const texts = useRowTexts(
  () => watchId,
  () => (columns.includes('value') ? event.value : null),
);
const value = computed(() => valuePieces(texts.value));

/** The new value as a diff to the previous one; for a deletion, the deleted value. */
function valuePieces({ value: now, previous }: RowTexts): readonly Piece[] {
  if (now === null) return previous === null ? [] : [{ kind: 'removed', text: previous }];
  return previous === null ? [{ kind: 'same', text: now }] : inlineDiff(previous, now);
}

/** Whether there was a previous value that a compaction removed before the change arrived. */
const isPreviousGone = computed(
  () =>
    withPrevious && event.value !== null && event.value.change !== 'created' && event.value.previous === null,
);

/** A removal followed by an addition: draws them apart. */
function replaces(index: number): boolean {
  return value.value[index]?.kind === 'added' && value.value[index - 1]?.kind === 'removed';
}
</script>

<template>
  <div class="list-row h-full text-sm">
    <template v-if="event">
      <template v-for="column in columns" :key="column">
        <span v-if="column === 'time'" class="cell font-mono text-xs text-ink-faint">{{
          formatClockMs(event.at)
        }}</span>
        <!-- Cut at its start, because large revisions differ in their last digits. -->
        <span
          v-else-if="column === 'revision'"
          dir="rtl"
          class="cell text-right font-mono text-xs text-ink-muted"
          >{{ formatNumber(event.revision) }}</span
        >
        <span
          v-else-if="column === 'change'"
          class="cell flex items-center gap-1 text-xs"
          :class="looks[event.change]"
        >
          <span class="font-mono">{{ t(`watch.change.${event.change}`) }}</span>
          <component
            :is="event.change === 'created' ? Plus : Trash2"
            v-if="event.change !== 'modified'"
            class="size-3"
            aria-hidden="true"
          />
          <span class="sr-only">{{ t(`watch.changeWord.${event.change}`) }}</span>
          <span v-if="event.change === 'created'" aria-hidden="true">{{
            t('watch.changeNote.created')
          }}</span>
        </span>
        <span v-else-if="column === 'key' && event.group" class="cell flex items-center gap-2 text-xs">
          <KeyText class="overflow-hidden font-mono text-ellipsis" :text="shortText(event.key)" one-line />
          <span class="rounded-sm bg-accent/15 px-1.5">{{
            t('watch.group.more', { n: formatNumber(event.group.count - 1) })
          }}</span>
        </span>
        <!-- Cut at its start, because keys that share a prefix differ at their end. -->
        <span v-else-if="column === 'key'" class="cell text-left font-mono text-xs" dir="rtl"
          ><KeyText dir="ltr" :text="shortText(event.key)" one-line
        /></span>
        <span v-else-if="column === 'value'" class="cell font-mono text-xs text-ink-muted"
          ><span
            v-for="(step, index) in texts.steps"
            :key="index"
            class="mr-1.5 rounded-sm border border-line px-1 font-sans text-2xs"
            >{{ t(`values.formats.${step}`) }}</span
          ><component
            :is="tags[piece.kind]"
            v-for="(piece, index) in value"
            :key="index"
            class="rounded-sm"
            :class="[pieceLooks[piece.kind], replaces(index) ? 'ml-1' : '']"
            >{{ withBreakSigns(piece.text) }}</component
          ><span v-if="isPreviousGone" class="text-ink-faint" :class="value.length > 0 ? 'ml-2' : ''">{{
            t('watch.previousCompacted')
          }}</span></span
        >
        <span v-else class="cell text-right font-mono text-xs text-ink-faint">{{
          event.lease === null ? '' : leaseText(event.lease)
        }}</span>
      </template>
    </template>
    <template v-else-if="row && marker">
      <span v-if="columns.includes('time')" class="cell font-mono text-xs text-ink-faint">{{
        formatClockMs(row.at)
      }}</span>
      <span
        class="cell flex items-center gap-1.5"
        :class="[
          isLoss ? 'text-danger' : 'text-ink-faint',
          columns.includes('time') ? 'col-[2/-1]' : 'col-[1/-1]',
        ]"
      >
        <component :is="isLoss ? TriangleAlert : RotateCw" class="size-3 shrink-0" aria-hidden="true" />
        <span class="truncate">{{ markerText(marker) }}</span>
      </span>
    </template>
  </div>
</template>
