<script setup lang="ts" generic="Tab extends { readonly id: string }">
import { X } from '@lucide/vue';
import { computed, nextTick, useTemplateRef, watch } from 'vue';
import UiIconButton from './buttons/UiIconButton.vue';

/**
 * Tabs that share one panel and can be closed. Arrow keys, Home and End move between them; Delete and the middle button close
 * one. Slots: `tab` is a tab's content, `beside` stands before its close button, and the default one after all tabs.
 */
const { tabs, current, panel, label, closeLabel, attributes } = defineProps<{
  tabs: readonly Tab[];
  /** The id of the tab that is shown. */
  current: string | null;
  /** The id of the panel. A tab's element has the id `PANEL-ID`. */
  panel: string;
  label: string;
  closeLabel: (tab: Tab) => string;
  /** More attributes and listeners of a tab. */
  attributes: (tab: Tab) => object;
}>();
const emit = defineEmits<{ select: [tab: Tab]; close: [tab: Tab] }>();
const list = useTemplateRef<HTMLElement>('list');

/** The position of the tab that takes the focus. */
const at = computed(() =>
  Math.max(
    tabs.findIndex(({ id }) => id === current),
    0,
  ),
);
const focusable = () => list.value?.querySelector<HTMLElement>('[role="tab"][tabindex="0"]');
const focus = () => void nextTick(() => focusable()?.focus());

function onKeydown(event: KeyboardEvent): void {
  if (event.altKey || event.ctrlKey || event.metaKey) return;
  const steps: Readonly<Record<string, number>> = {
    ArrowRight: (at.value + 1) % tabs.length,
    ArrowLeft: at.value - 1,
    Home: 0,
    End: -1,
    Delete: at.value,
  };
  const step = steps[event.key];
  const tab = step === undefined ? undefined : tabs.at(step);
  if (!tab) return;
  if (event.key === 'Delete') emit('close', tab);
  else emit('select', tab);
  event.preventDefault();
  focus();
}
// When the focused tab disappears, the focus moves to the tab beside it.
watch(
  () => tabs.length,
  () => list.value?.contains(document.activeElement) && focus(),
);
watch([() => current, list], () => focusable()?.parentElement?.scrollIntoView({ block: 'nearest' }), {
  flush: 'post',
});
</script>

<template>
  <div class="flex min-h-9 shrink-0 items-end border-b border-line px-2">
    <!-- The list owns its tabs from outside: beside each is a button, which a list of tabs cannot have in it. -->
    <div
      role="tablist"
      :aria-label="label"
      :aria-owns="tabs.map(({ id }) => `${panel}-${id}`).join(' ')"
    ></div>
    <div
      ref="list"
      role="presentation"
      class="-mb-px flex min-w-0 items-end gap-1 overflow-x-auto overflow-y-hidden"
      @keydown="onKeydown"
    >
      <div
        v-for="(tab, index) in tabs"
        :key="tab.id"
        role="presentation"
        class="flex h-8 shrink-0 items-center border-b-2"
        :class="tab.id === current ? 'border-accent' : 'border-transparent'"
      >
        <button
          :id="`${panel}-${tab.id}`"
          type="button"
          role="tab"
          class="flex h-full max-w-56 items-center gap-1.5 pr-1 pl-2 text-sm focus-visible:-outline-offset-2"
          :class="tab.id === current ? 'text-ink' : 'text-ink-muted hover:text-ink'"
          :aria-selected="tab.id === current"
          :aria-controls="panel"
          :tabindex="index === at ? 0 : -1"
          v-bind="attributes(tab)"
          @click="emit('select', tab)"
          @mousedown.middle.prevent
          @auxclick.middle="emit('close', tab)"
        >
          <slot name="tab" :tab="tab" />
        </button>
        <slot name="beside" :tab="tab" />
        <UiIconButton
          :icon="X"
          size="sm"
          tabindex="-1"
          :label="closeLabel(tab)"
          @click="emit('close', tab)"
        />
      </div>
    </div>
    <slot />
  </div>
</template>
