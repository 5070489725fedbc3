<script setup lang="ts">
import { computed, useTemplateRef, watch } from 'vue';
import { t } from '../../../i18n/text';
import { type Cell, cellText } from './cells';

/**
 * A cell of the member table. A change is highlighted once, faintly; `quiet` is for figures that change all
 * the time.
 */
const { cell, mono, quiet, cuts, never } = defineProps<{
  cell: Cell;
  mono: boolean;
  quiet: boolean;
  /** Whether a long text is cut; its tooltip shows it whole. */
  cuts: boolean;
  /** Whether the member never answered, so there is nothing to show. */
  never: boolean;
}>();

const text = computed(() => cellText(cell));
const title = computed(() => (cell.kind === 'text' && cell.exact) || (cuts ? text.value : undefined));

const FLASH_MS = 900;
const place = useTemplateRef<HTMLElement>('place');
watch(text, () => {
  if (quiet || window.matchMedia('(prefers-reduced-motion: reduce)').matches) return;
  place.value?.animate(
    [
      { backgroundColor: 'color-mix(in srgb, var(--accent) 22%, transparent)' },
      { backgroundColor: 'transparent' },
    ],
    { duration: FLASH_MS, easing: 'ease-out' },
  );
});
</script>

<template>
  <span
    v-if="cell.kind === 'too-old'"
    :data-hint="t('members.table.sinceHint', { version: cell.since })"
    class="rounded-sm text-ink-faint"
    tabindex="0"
    role="note"
    :aria-label="t('members.table.since', { version: cell.since })"
    >-</span
  >
  <span
    v-else-if="cell.kind === 'unknown'"
    class="text-ink-faint"
    :title="never ? t('members.table.never') : undefined"
    >{{ never ? '-' : '' }}</span
  >
  <span
    v-else
    ref="place"
    class="-mx-1 rounded-sm px-1 select-text"
    :class="[
      mono ? 'font-mono text-xs' : '',
      cell.kind === 'flag' && !cell.on ? 'text-ink-faint' : '',
      cuts ? 'inline-block max-w-72 truncate align-middle' : '',
    ]"
    :title="title"
    >{{ text }}</span
  >
</template>
