<script setup lang="ts">
import { ArrowDown, ArrowUp } from '@lucide/vue';
import { RovingFocusItem } from 'reka-ui';
import { computed, useTemplateRef } from 'vue';
import { t } from '../../i18n/text';
import { scale } from '../scale';
import type { Column, Sort } from './columns';

/**
 * The title of a column. A click sorts by it; its right edge changes the column's width, as do Shift and an arrow key.
 * One of the titles in a `UiListHeader`.
 */
const { column, sort } = defineProps<{ column: Column<string>; sort: Sort<string> | null }>();
const emit = defineEmits<{
  sort: [];
  /** Px; null: its first width. */
  resize: [width: number | null];
}>();

const isSorted = computed(() => sort?.by === column.id);
const label = computed(() => {
  if (column.sorts !== true) return column.title;
  if (!isSorted.value) return t('ui.columns.sort', { column: column.title });
  const order = sort?.descending === true ? 'descending' : 'ascending';
  return t(`ui.columns.${order}`, { column: column.title });
});

/** Px that an arrow key moves the edge. */
const STEP = 16;
const cell = useTemplateRef<HTMLElement>('cell');
const width = () => cell.value?.offsetWidth ?? column.width;

/** Where a drag began, and the width there. */
let start: { readonly x: number; readonly width: number } | null = null;
function grab(event: PointerEvent): void {
  if (event.button !== 0 || !(event.currentTarget instanceof HTMLElement)) return;
  event.currentTarget.setPointerCapture(event.pointerId);
  start = { x: event.clientX, width: width() };
}
function drag(event: PointerEvent): void {
  if (start) emit('resize', start.width + (event.clientX - start.x) / scale.value);
}
</script>

<template>
  <div
    ref="cell"
    class="relative flex h-full min-w-0 items-center"
    :class="column.figures ? 'justify-end' : ''"
  >
    <RovingFocusItem as-child :tab-stop-id="column.id">
      <component
        :is="column.sorts ? 'button' : 'span'"
        v-bind="column.sorts ? { type: 'button', 'aria-label': label, 'aria-pressed': isSorted } : {}"
        :data-hint="column.hint ?? label"
        class="flex h-full min-w-0 items-center gap-1 rounded-sm focus-visible:-outline-offset-2"
        :class="[column.sorts ? 'hover:text-ink' : '', isSorted ? 'text-ink' : '']"
        @click="column.sorts && emit('sort')"
        @keydown.shift.left.prevent="emit('resize', width() - STEP)"
        @keydown.shift.right.prevent="emit('resize', width() + STEP)"
      >
        <component
          :is="sort?.descending ? ArrowDown : ArrowUp"
          v-if="isSorted"
          class="size-3 shrink-0"
          aria-hidden="true"
        /><span class="truncate">{{ column.title }}</span>
      </component>
    </RovingFocusItem>
    <span
      aria-hidden="true"
      :title="t('ui.columns.resize')"
      class="absolute -right-2.5 z-10 h-full w-2 cursor-col-resize touch-none border-r border-transparent group-hover/header:border-line-strong hover:border-accent!"
      @pointerdown="grab"
      @pointermove="drag"
      @pointerup="start = null"
      @pointercancel="start = null"
      @dblclick="emit('resize', null)"
    ></span>
  </div>
</template>
