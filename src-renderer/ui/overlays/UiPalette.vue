<script setup lang="ts">
import { Search } from '@lucide/vue';
import {
  DialogContent,
  DialogOverlay,
  DialogPortal,
  DialogRoot,
  DialogTitle,
  ListboxContent,
  ListboxFilter,
  ListboxItem,
  ListboxRoot,
} from 'reka-ui';
import { computed, nextTick, useId, useTemplateRef, watch } from 'vue';
import { matchItems, type PaletteItem } from './palette';

/**
 * All commands, found by typing. Emits the id of the choice after the palette has closed and the focus is
 * back, so that the command may move it.
 */
const { items, label, placeholder, empty, paths, busy } = defineProps<{
  items: readonly PaletteItem[];
  label: string;
  placeholder: string;
  /** The text for an empty result, given what the user typed. */
  empty: (filter: string) => string;
  /** Whether the items are paths that the owner has found for `filter`, best first. A long one is cut at its start. */
  paths?: boolean | undefined;
  /** Whether the items are still those of an earlier filter. Enter then waits for the new ones. */
  busy?: boolean | undefined;
}>();
const open = defineModel<boolean>('open', { required: true });
const filter = defineModel<string>('filter', { default: '' });
const emit = defineEmits<{ choose: [id: string] }>();

const listId = useId();
const found = computed(() => (paths ? items : matchItems(items, filter.value)));
const list = useTemplateRef<{
  readonly highlightedElement: HTMLElement | null;
  highlightItem: (id: string) => void;
  highlightFirstItem: () => void;
}>('list');
let highlighted: string | null = null;
watch(open, async (isOpen) => {
  filter.value = '';
  highlighted = null;
  if (!isOpen) return;
  await nextTick();
  list.value?.highlightFirstItem();
});
/**
 * The list drops its highlight when the pointer or the focus leaves it, or when the highlighted item
 * disappears. Enter would then do nothing.
 */
function keepHighlight(): void {
  if (list.value?.highlightedElement?.isConnected) return;
  const kept = found.value.find(({ id }) => id === highlighted);
  if (kept) list.value?.highlightItem(kept.id);
  else list.value?.highlightFirstItem();
}
watch(found, keepHighlight, { flush: 'post' });

let isEntered = false;
function onKeydown(event: KeyboardEvent): void {
  isEntered = busy && event.key === 'Enter' && !event.isComposing;
  if (isEntered) event.stopPropagation();
}
watch(
  () => busy,
  () => {
    if (busy) return;
    const [first] = found.value;
    if (isEntered && open.value && first) choose(first.id);
    else if (filter.value !== '') list.value?.highlightFirstItem();
    isEntered = false;
  },
  { flush: 'post' },
);

let chosen: string | null = null;
function choose(id: string): void {
  chosen = id;
  open.value = false;
}
/** The dialog returns the focus right after this; then the chosen command may move it. */
function onClosed(): void {
  const id = chosen;
  chosen = null;
  if (id !== null) queueMicrotask(() => emit('choose', id));
}
</script>

<template>
  <DialogRoot v-model:open="open">
    <DialogPortal>
      <DialogOverlay class="fixed inset-0 z-50 animate-[fade-in_100ms] bg-shade" />
      <DialogContent
        class="fixed top-[calc(var(--window-height)*0.12)] left-1/2 z-50 flex max-h-[min(440px,calc(var(--window-height)*0.7))] w-[min(560px,calc(var(--window-width)-48px))] -translate-x-1/2 animate-[fade-in_100ms] flex-col overflow-hidden rounded-xl border border-line-strong bg-raised shadow-lift outline-none"
        :aria-describedby="undefined"
        @close-auto-focus="onClosed"
      >
        <DialogTitle class="sr-only">{{ label }}</DialogTitle>
        <ListboxRoot
          ref="list"
          class="flex min-h-0 flex-1 flex-col"
          highlight-on-hover
          @highlight="(item) => (highlighted = item ? String(item.value) : null)"
          @leave="keepHighlight"
          @keydown.capture="onKeydown"
        >
          <div class="flex items-center gap-2.5 border-b border-line px-4">
            <Search class="size-4 shrink-0 text-ink-faint" aria-hidden="true" />
            <ListboxFilter
              v-model="filter"
              auto-focus
              role="combobox"
              aria-expanded="true"
              aria-autocomplete="list"
              :aria-controls="listId"
              class="h-11 min-w-0 flex-1 bg-transparent text-lg outline-none"
              :aria-label="label"
              :placeholder="placeholder"
              autocomplete="off"
              spellcheck="false"
            />
          </div>
          <ListboxContent :id="listId" class="min-h-0 flex-1 overflow-y-auto p-1.5" :aria-label="label">
            <ListboxItem
              v-for="item in found"
              :key="item.id"
              :value="item.id"
              :disabled="Boolean(item.disabledReason)"
              class="popup-item min-h-8"
              @select="choose(item.id)"
            >
              <span v-if="paths" class="min-w-0 flex-1 truncate text-left font-mono text-sm" dir="rtl"
                ><bdi dir="ltr">{{ item.title }}</bdi></span
              >
              <span v-else class="min-w-0 flex-1 truncate"
                >{{ item.title
                }}<span v-if="item.disabledReason" class="ml-2 text-sm">{{ item.disabledReason }}</span></span
              >
              <span v-if="item.group" class="shrink-0 text-sm text-ink-faint">{{ item.group }}</span>
              <kbd v-if="item.shortcut" class="shrink-0">{{ item.shortcut }}</kbd>
            </ListboxItem>
            <p
              v-if="found.length === 0"
              class="px-3 py-6 text-center wrap-anywhere text-ink-muted"
              role="status"
            >
              {{ empty(filter) }}
            </p>
          </ListboxContent>
        </ListboxRoot>
      </DialogContent>
    </DialogPortal>
  </DialogRoot>
</template>
