<script setup lang="ts">
import { GripVertical } from '@lucide/vue';
import { ref } from 'vue';
import { scale } from './scale';

/**
 * The edge of a resizable part: above a part of adjustable height, or right of a part of adjustable width.
 * Moves by dragging or arrow keys (Page keys in larger steps, Home and End to the bounds). A double click
 * emits `reset`. Px.
 *
 * The edge is 6 px thin, so that it covers no scroll bar. Its grip is large enough for every hand, and stands where nothing else
 * can be pressed: in the middle of the bar below the edge but after its tabs, or in the last corner of the part at its left.
 */
const {
  label,
  min,
  max,
  controls,
  of = 'height',
} = defineProps<{
  label: string;
  min: number;
  max: number;
  /** Id of the part it resizes. */
  controls: string;
  of?: 'height' | 'width' | undefined;
}>();
const size = defineModel<number>({ required: true });
const emit = defineEmits<{ reset: [] }>();

const STEP = 16;
const PAGE = 80;
const dragging = ref<{ at: number; size: number } | null>(null);
/** The pointer's position in the direction in which the part grows. */
const along = (event: PointerEvent) => (of === 'height' ? -event.clientY : event.clientX) / scale.value;
const set = (value: number) => (size.value = Math.round(Math.min(max, Math.max(min, value))));

function onPointerdown(event: PointerEvent): void {
  if (event.button !== 0 || !(event.currentTarget instanceof HTMLElement)) return;
  event.currentTarget.setPointerCapture(event.pointerId);
  dragging.value = { at: along(event), size: size.value };
}

function onPointermove(event: PointerEvent): void {
  if (dragging.value) set(dragging.value.size + along(event) - dragging.value.at);
}

function onKeydown(event: KeyboardEvent): void {
  const moves: Readonly<Record<string, number>> = {
    [of === 'height' ? 'ArrowUp' : 'ArrowRight']: size.value + STEP,
    [of === 'height' ? 'ArrowDown' : 'ArrowLeft']: size.value - STEP,
    PageUp: size.value + PAGE,
    PageDown: size.value - PAGE,
    Home: min,
    End: max,
  };
  const to = moves[event.key];
  if (to === undefined) return;
  event.preventDefault();
  set(to);
}
</script>

<template>
  <div
    role="presentation"
    class="relative z-10 shrink-0 touch-none transition-colors duration-100 focus-within:bg-accent/40 hover:bg-accent/30"
    :class="[
      of === 'height' ? '-mb-[3px] h-[6px] cursor-ns-resize' : '-mx-[3px] w-[6px] cursor-ew-resize',
      dragging ? 'bg-accent/40' : '',
    ]"
    @pointerdown="onPointerdown"
    @pointermove="onPointermove"
    @pointerup="dragging = null"
    @pointercancel="dragging = null"
    @dblclick="emit('reset')"
  >
    <div
      role="slider"
      tabindex="0"
      :aria-orientation="of === 'height' ? 'vertical' : 'horizontal'"
      :aria-label="label"
      :aria-valuenow="size"
      :aria-valuetext="`${size} px`"
      :aria-valuemin="min"
      :aria-valuemax="max"
      :aria-controls="controls"
      class="group absolute grid size-6 place-content-center rounded-md"
      :class="of === 'height' ? 'top-1 left-[min(max(50%-12px,24rem),100%-4rem)]' : 'right-[3px] bottom-0.5'"
      @keydown="onKeydown"
    >
      <span v-if="of === 'height'" class="h-[3px] w-5 rounded-full bg-stroke group-hover:bg-accent"></span>
      <GripVertical v-else class="size-3.5 text-ink-faint group-hover:text-accent" aria-hidden="true" />
    </div>
  </div>
</template>
