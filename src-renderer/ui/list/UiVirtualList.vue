<script setup lang="ts">
import { computed, nextTick, onBeforeUnmount, onMounted, ref, useId, useTemplateRef, watch } from 'vue';
import { rowIndexOf } from './row-index';
import {
  hasMod,
  isSelecting,
  type RowSelection,
  selectByClick,
  selectByKey,
  selectByMove,
} from './row-selection';
import {
  clampOffset,
  contentHeight,
  elementHeight,
  maxOffset,
  offsetShowing,
  rowAfterKey,
  rowsAt,
  scaleOf,
  slotsAfter,
  type Geometry,
  type Slots,
} from './virtual-window';

/**
 * A list of any length that renders only the visible rows. All rows have the same height, so every position
 * is arithmetic and a length of millions costs nothing. Rows are addressed by index; the slot `row` draws a
 * row.
 *
 * `follow` sticks to the end. It turns off when the user scrolls up or moves above the last row, and on again
 * at the end. `dropped` is how many rows were dropped before the first: the visible rows stay in place.
 * `active` is the row with the keyboard focus (arrows, PageUp, PageDown, Home, End); Enter and a double click
 * emit `choose`, and a character that is typed emits `type` before it is written anywhere.
 *
 * With `several`, rows are selected up to the active one by Shift, and all by Ctrl+A; `selection` tells which.
 * With `picked`, the owner keeps the selection, and Ctrl also adds and removes single rows.
 *
 * A `tree` is the same list with tree roles: `attributes` describes each row (its level, whether it is
 * expanded). A `grid` is for rows with links or buttons in them, which an option of a list cannot have.
 */
const {
  length,
  rowHeight = 22,
  label,
  dropped = 0,
  role = 'listbox',
  attributes,
  chosen = () => true,
  several,
  picked,
  follow,
} = defineProps<{
  length: number;
  /** Px, at most 24. */
  rowHeight?: number | undefined;
  label: string;
  dropped?: number | undefined;
  role?: 'listbox' | 'tree' | 'grid' | undefined;
  /** Extra attributes of a row's element. */
  attributes?:
    ((index: number) => Readonly<Record<string, string | number | boolean | undefined>>) | undefined;
  /** Whether the active row is selected; if not, it is only outlined while the keyboard is in the list. */
  chosen?: ((index: number) => boolean) | undefined;
  several?: boolean | undefined;
  picked?: RowSelection | undefined;
  /** Not a model, which would also turn on in a list whose owner did not bind it. */
  follow?: boolean | undefined;
}>();
const active = defineModel<number | null>('active', { default: null });
const emit = defineEmits<{ choose: [index: number]; type: []; 'update:follow': [on: boolean] }>();

/** The number of siblings of a tree item is unknown here. -1 says so; without it the browser would guess. */
function place(index: number): Readonly<Record<string, string | number | boolean | undefined>> {
  const own = attributes?.(index);
  if (role === 'grid') return { role: 'row', 'aria-rowindex': index + 1, ...own };
  return role === 'tree'
    ? { role: 'treeitem', 'aria-setsize': -1, ...own }
    : { role: 'option', 'aria-posinset': index + 1, 'aria-setsize': length, ...own };
}

/** Where the selection began that Shift extended to the active row; null when that row alone is selected. */
const anchor = ref<number | null>(null);
const selected = computed(() => {
  if (active.value === null) return { from: 0, to: 0 };
  const from = anchor.value ?? active.value;
  return { from: Math.min(from, active.value), to: Math.max(from, active.value) + 1 };
});
const isSelected = (index: number) => index >= selected.value.from && index < selected.value.to;
/** Where the active row was last put here: an owner that moves it selects it alone. */
let own: number | null = null;
function activate(index: number | null, from: number | null = null): void {
  own = index;
  active.value = index;
  anchor.value = from;
}
watch(active, (now) => {
  if (now !== own) anchor.value = null;
});
/** Where a selection begins that this event extends; null when it selects a single row. */
const extending = ({ shiftKey }: KeyboardEvent | MouseEvent) =>
  several && shiftKey ? (anchor.value ?? active.value) : null;

const isMarked = (index: number) =>
  picked && !picked.isEmpty() ? picked.has(index) : isSelected(index) && chosen(index);

function rowClass(index: number): string {
  const focus = 'outline-accent -outline-offset-1 group-focus-visible/list:outline';
  if (!isMarked(index)) return isSelected(index) ? `hover:bg-hover ${focus}` : 'hover:bg-hover';
  const mark = 'bg-accent/10 shadow-[inset_2px_0_var(--accent)]';
  return index === active.value && picked?.isEmpty() === false ? `${mark} ${focus}` : mark;
}

const id = useId();
const scroller = useTemplateRef<HTMLElement>('scroller');
const viewport = ref(0);
/** Offset in px of content. The scroll bar's position follows from it, or the reverse while the user drags. */
const offset = ref(0);
/** Where we last put the scroll bar: a scroll event at that position is our own. */
let placed = 0;

const list = computed<Geometry>(() => ({ length, rowHeight, viewport: viewport.value }));
const range = computed(() => rowsAt(offset.value, list.value));
const indexes = computed(() =>
  Array.from({ length: range.value.to - range.value.from }, (_, at) => range.value.from + at),
);
const slots = computed<Slots>((before) =>
  slotsAfter(before, range.value.from + dropped, indexes.value.length),
);
/** Top of the first drawn row, in the element's own px. */
const shift = computed(
  () => range.value.from * rowHeight - offset.value + offset.value / scaleOf(list.value),
);
const activeId = computed(() => {
  const row = active.value;
  return row !== null && row >= range.value.from && row < range.value.to
    ? `${id}-${row + dropped}`
    : undefined;
});

function moveTo(target: number): void {
  offset.value = clampOffset(target, list.value);
  const element = scroller.value;
  if (!element) return;
  placed = offset.value / scaleOf(list.value);
  element.scrollTop = placed;
}

/** Half a row of tolerance: a list scrolled to the end by hand is rarely exact to the pixel. */
const atEnd = () => maxOffset(list.value) - offset.value < rowHeight / 2;

function setFollow(on: boolean): void {
  if (on !== follow) emit('update:follow', on);
}

function onScroll(): void {
  const element = scroller.value;
  if (!element || Math.abs(element.scrollTop - placed) < 1) return;
  // A list that grew taller scrolls by itself, before the observer reports its new height.
  viewport.value = element.clientHeight;
  placed = element.scrollTop;
  offset.value = clampOffset(element.scrollTop * scaleOf(list.value), list.value);
  setFollow(atEnd());
}

/** Beyond the height cap, one wheel notch would skip rows, so there we scroll the content instead of the bar. */
function onWheel(event: WheelEvent): void {
  if (event.ctrlKey || contentHeight(list.value) === elementHeight(list.value)) return;
  event.preventDefault();
  moveTo(offset.value + event.deltaY * (event.deltaMode === 1 ? rowHeight : 1));
  setFollow(atEnd());
}

function onKeydown(event: KeyboardEvent): void {
  if (picked && selectByKey(picked, active.value, event)) {
    event.preventDefault();
    return;
  }
  if (hasMod(event) && event.key === 'a' && several && length > 0) {
    event.preventDefault();
    activate(length - 1, 0);
  }
  const row = rowAfterKey(event.key, active.value, list.value);
  if (event.altKey || (hasMod(event) && (!picked || row === null))) return;
  if (event.key === 'Enter' && active.value !== null) {
    if (!isOnButton(event)) emit('choose', active.value);
    return;
  }
  if (event.key.length === 1 && event.key !== ' ') emit('type');
  if (row === null) return;
  event.preventDefault();
  if (picked) selectByMove(picked, row, event);
  activate(row, extending(event));
  moveTo(offsetShowing(row, offset.value, list.value));
  setFollow(row === length - 1 && atEnd());
}

/** A click on a button in a row only presses the button. */
function isOnButton({ target }: Event): boolean {
  return target instanceof Element && target.closest('button') !== null;
}

function onClick(event: MouseEvent): void {
  const row = rowIndexOf(event);
  if (row === null) return;
  const from = extending(event);
  // Shift also makes the browser select text, which Ctrl+C would copy in place of the rows.
  if ((from !== null && from !== row) || (picked && event.shiftKey))
    document.getSelection()?.removeAllRanges();
  if (picked) selectByClick(picked, row, event);
  activate(row, from);
}

function onDblclick(event: MouseEvent): void {
  const row = isOnButton(event) || (picked && isSelecting(event)) ? null : rowIndexOf(event);
  if (row !== null) emit('choose', row);
}

/** Scrolls row `index` into view and makes it active. */
function reveal(index: number): void {
  if (!isSelected(index)) activate(index);
  moveTo(offsetShowing(index, offset.value, list.value));
  setFollow(atEnd());
}
defineExpose({ reveal, selection: () => selected.value });

watch(
  () => [length, dropped] as const,
  ([, out], [lengthBefore, before]) => {
    const gone = Math.max(0, out - before);
    // When rows are deleted, others move into the selection.
    if (length + gone < lengthBefore) anchor.value = null;
    const last = length - 1;
    const [at, from] = [active.value, anchor.value];
    // No other row takes its place, or the owner would think that the user chose it.
    const isGone = at !== null && (at < gone || at - gone > last);
    if (isGone) activate(null);
    else if (at !== null && gone > 0)
      activate(at - gone, from === null ? null : Math.min(Math.max(0, from - gone), last));
    // Before the rows are drawn, so that they are drawn once; the scroll bar has its new length after that.
    offset.value = clampOffset(follow ? maxOffset(list.value) : offset.value - gone * rowHeight, list.value);
    void nextTick(() => moveTo(offset.value));
  },
);
// Elements are used again for other rows. A button that has the focus would press in another row then.
watch([range, () => dropped], ([now, out], [before, outBefore]) => {
  const focused = document.activeElement?.closest('[data-index]') ?? null;
  const element = scroller.value;
  if (!element || !(focused instanceof HTMLElement) || !element.contains(focused)) return;
  const row = Number(focused.dataset['index']) + outBefore;
  const isKept = now.to - now.from === before.to - before.from && !slots.value.hasJumped;
  if (!isKept || row < now.from + out || row >= now.to + out) element.focus({ preventScroll: true });
});
watch(
  () => follow,
  (on) => {
    if (on) moveTo(maxOffset(list.value));
  },
);

let observer: ResizeObserver | null = null;
onMounted(() => {
  const element = scroller.value;
  if (!element) return;
  observer = new ResizeObserver(() => {
    viewport.value = element.clientHeight;
    void nextTick(() => moveTo(follow ? maxOffset(list.value) : offset.value));
  });
  observer.observe(element);
  element.addEventListener('wheel', onWheel, { passive: false });
});
onBeforeUnmount(() => observer?.disconnect());
</script>

<template>
  <div
    ref="scroller"
    class="group/list relative h-full overflow-auto contain-content focus-visible:-outline-offset-2"
    role="listbox"
    v-bind="role === 'listbox' ? {} : { role }"
    tabindex="0"
    :aria-label="label"
    :aria-multiselectable="several || picked !== undefined || undefined"
    :aria-rowcount="role === 'grid' ? length : undefined"
    :aria-activedescendant="activeId"
    @scroll.passive="onScroll"
    @keydown="onKeydown"
    @click="onClick"
    @dblclick="onDblclick"
  >
    <div :style="{ height: `${elementHeight(list)}px` }" aria-hidden="true"></div>
    <div
      class="absolute top-0 left-0 w-max min-w-full"
      role="presentation"
      :style="{ transform: `translateY(${shift}px)` }"
    >
      <div
        v-for="(index, at) in indexes"
        :id="`${id}-${index + dropped}`"
        :key="(slots.first + at) % indexes.length"
        :aria-selected="isMarked(index)"
        v-bind="place(index)"
        :style="{ height: `${rowHeight}px` }"
        :class="rowClass(index)"
        class="overflow-clip"
        :data-index="index"
      >
        <div v-if="role === 'grid'" role="gridcell" class="h-full">
          <slot name="row" :index="index" :active="index === active" />
        </div>
        <slot v-else name="row" :index="index" :active="index === active" />
      </div>
    </div>
  </div>
</template>
