<script setup lang="ts">
import type { Picture } from '@shared/contract/timeline';
import { isoOf } from '@shared/micros';
import { computed, onScopeDispose, shallowRef, useTemplateRef, watch } from 'vue';
import { t } from '../../../i18n/text';
import { engine } from '../../../rpc/engine';
import { useElementSize } from '../../../ui/element-size';
import { onTheme } from '../../../ui/on-theme';
import { scale } from '../../../ui/scale';
import { formatClockMs } from '../../../words/format';
import { around, type Domain, moved, zoomed } from './domain';
import { draw, heightOf, namesWidth } from './draw';
import { useLatest } from './latest';
import { AXIS, Sheet } from './sheet';

/**
 * What each node was over time, one lane a node. The wheel zooms about the pointer, a drag moves, and so do the keys; a drag with
 * Shift zooms to its range, and a click picks a time.
 */
const {
  opened,
  cursor,
  magnified = 1,
} = defineProps<{
  /** The timeline's list in the engine; null until it is open. */
  opened: { readonly view: string; readonly version: number } | null;
  /** The chosen time, in microseconds since 1970. */
  cursor: number | null;
  /** How many times larger than the rest of the window it is drawn. */
  magnified?: number;
}>();
const domain = defineModel<Domain>('domain', { required: true });
const emit = defineEmits<{
  pick: [at: number];
  zoom: [factor: number];
  /** Everything is to be shown, or the latest. */
  all: [];
  end: [];
  nodes: [names: readonly string[]];
}>();

const zoom = computed(() => scale.value * magnified);
const canvas = useTemplateRef<HTMLCanvasElement>('canvas');
const axis = useTemplateRef<HTMLCanvasElement>('axis');
const size = useElementSize(useTemplateRef<HTMLElement>('frame'));
const nothing: Picture = { lanes: [], marks: [], silences: [], clients: null };
/** What is narrower than this is merged with its neighbours. Px. */
const GRAIN = 3;
const answer = useLatest(
  () => opened && { ...opened, ...domain.value, pixels: Math.ceil((size.value.width + 1) / GRAIN) },
  ({ view, from, to, pixels }) => engine.timeline.picture({ view, from, to, pixels }),
);
const picture = computed(() => answer.value ?? nothing);
const height = computed(() => heightOf(picture.value));
const scrolls = computed(() => height.value - size.value.height > 1);
const left = computed(() => namesWidth(picture.value));
const nodes = () => picture.value.lanes.map(({ node }) => node);
watch(
  () => nodes().join(),
  () => emit('nodes', nodes()),
);
/** The range that is being dragged over. */
const range = shallowRef<Domain | null>(null);

let waiting: number | null = null;
const repaint = () => (waiting ??= requestAnimationFrame(paint));
watch([picture, domain, () => cursor, range, size, zoom, axis], repaint, { immediate: true });
onScopeDispose(onTheme(repaint));
onScopeDispose(() => cancelAnimationFrame(waiting ?? 0));

function paint(): void {
  waiting = null;
  const context = canvas.value?.getContext('2d');
  const { width } = size.value;
  if (!canvas.value || !context || width === 0) return;
  const sharp = window.devicePixelRatio * zoom.value;
  canvas.value.width = Math.round(width * sharp);
  canvas.value.height = Math.round(height.value * sharp);
  context.setTransform(sharp, 0, 0, sharp, 0, 0);
  const sheet = new Sheet(context, getComputedStyle(canvas.value), domain.value, left.value, width);
  draw(sheet, picture.value, cursor);
  copyAxis(canvas.value, Math.round(AXIS * sharp));
  if (!range.value) return;
  const from = sheet.xOf(range.value.from);
  context.globalAlpha = 0.25;
  sheet.use('accent').fillRect(from, 0, sheet.xOf(range.value.to) - from, height.value);
}

/** The copy stays in view while the lanes scroll. `rows` is its height in device pixels. */
function copyAxis(chart: HTMLCanvasElement, rows: number): void {
  if (!axis.value) return;
  axis.value.width = chart.width;
  axis.value.height = rows;
  axis.value.getContext('2d')?.drawImage(chart, 0, rows - chart.height);
}

const clockOf = (at: number) => formatClockMs(isoOf(Math.max(0, at)));
/** Where the cursor is in the picture, in percent. */
const place = computed(() => {
  const { from, to } = domain.value;
  return Math.round(100 * Math.min(1, Math.max(0, ((cursor ?? to) - from) / (to - from))));
});

/** The share of the picture's time that is left of the pointer. */
function shareAt({ clientX }: MouseEvent): number {
  const x = (clientX - (canvas.value?.getBoundingClientRect().left ?? 0)) / zoom.value - left.value;
  return Math.min(1, Math.max(0, x / Math.max(1, size.value.width - left.value)));
}
const timeAt = (event: MouseEvent) =>
  domain.value.from + (domain.value.to - domain.value.from) * shareAt(event);

function onWheel(event: WheelEvent): void {
  const by = event.deltaMode === WheelEvent.DOM_DELTA_LINE ? event.deltaY * 16 : event.deltaY;
  if (event.shiftKey || Math.abs(event.deltaX) > Math.abs(event.deltaY))
    domain.value = moved(domain.value, (event.deltaX || by) / size.value.width);
  else domain.value = zoomed(domain.value, Math.exp(-by / 300), shareAt(event));
}

/** Where a drag began; `isDrag` once it has gone so far that it is no click. */
let start: { readonly x: number; readonly at: number; readonly domain: Domain; isDrag: boolean } | null =
  null;
const CLICK_PX = 4;
function onDown(event: PointerEvent): void {
  if (event.button !== 0) return;
  canvas.value?.setPointerCapture(event.pointerId);
  start = { x: event.clientX, at: timeAt(event), domain: domain.value, isDrag: false };
}
function onMove(event: PointerEvent): void {
  if (!start) return;
  const by = (event.clientX - start.x) / zoom.value;
  start.isDrag ||= Math.abs(by) > CLICK_PX;
  if (!start.isDrag) return;
  const ends = [start.at, timeAt(event)];
  if (event.shiftKey || range.value) range.value = { from: Math.min(...ends), to: Math.max(...ends) };
  else domain.value = moved(start.domain, -by / Math.max(1, size.value.width - left.value));
}
function onUp(event: PointerEvent): void {
  if (range.value) domain.value = around(range.value);
  else if (start && !start.isDrag) emit('pick', timeAt(event));
  start = range.value = null;
}

const STEP = 0.1;
const keys: Readonly<Record<string, () => void>> = {
  ArrowLeft: () => (domain.value = moved(domain.value, -STEP)),
  ArrowRight: () => (domain.value = moved(domain.value, STEP)),
  '+': () => emit('zoom', 1.5),
  '=': () => emit('zoom', 1.5),
  '-': () => emit('zoom', 1 / 1.5),
  Home: () => emit('all'),
  End: () => emit('end'),
};
function onKey(event: KeyboardEvent): void {
  const run = event.ctrlKey || event.metaKey || event.altKey ? undefined : keys[event.key];
  if (!run) return;
  event.preventDefault();
  run();
}
</script>

<template>
  <div ref="frame" class="min-w-0" :style="{ zoom: magnified }">
    <canvas
      ref="canvas"
      class="block w-full cursor-crosshair touch-none focus-visible:-outline-offset-2"
      :style="{ height: `${height}px` }"
      role="slider"
      tabindex="0"
      aria-orientation="horizontal"
      :aria-valuemin="0"
      :aria-valuemax="100"
      :aria-valuenow="place"
      :aria-valuetext="t('timeline.shown', { from: clockOf(domain.from), to: clockOf(domain.to) })"
      :aria-label="t('timeline.chart')"
      :aria-description="t('timeline.chartHint')"
      @wheel.prevent="onWheel"
      @pointerdown="onDown"
      @pointermove="onMove"
      @pointerup="onUp"
      @pointercancel="start = range = null"
      @dblclick="emit('all')"
      @keydown="onKey"
    ></canvas>
    <canvas
      v-if="scrolls"
      ref="axis"
      class="pointer-events-none sticky bottom-0 block w-full bg-surface"
      :style="{ height: `${AXIS}px`, marginTop: `-${AXIS}px` }"
      aria-hidden="true"
    ></canvas>
  </div>
</template>
