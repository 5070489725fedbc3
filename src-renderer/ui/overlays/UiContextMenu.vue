<script setup lang="ts">
import { ContextMenuContent, ContextMenuPortal, ContextMenuRoot, ContextMenuTrigger } from 'reka-ui';
import type { MenuItem } from './menu';
import UiMenuItems from './UiMenuItems.vue';

/**
 * A menu at the pointer, opened by a right click or the menu key on the slot. `items` may still be set in a
 * capturing `contextmenu` listener; a listener that stops the event keeps the menu closed.
 */
const { label, items } = defineProps<{ label: string; items: readonly MenuItem[] }>();

/** Runs after the menu has closed, so that a dialog it opens keeps the focus. */
let chosen: (() => void) | null = null;
function choose(run: () => void): void {
  chosen = run;
}
function onClosed(): void {
  const run = chosen;
  chosen = null;
  if (run) setTimeout(run, 0);
}
</script>

<template>
  <ContextMenuRoot :modal="false">
    <ContextMenuTrigger as-child><slot /></ContextMenuTrigger>
    <ContextMenuPortal>
      <ContextMenuContent
        class="popup max-w-80 min-w-44 animate-[pop-in_100ms] overflow-y-auto empty:opacity-0"
        :collision-padding="8"
        :aria-label="label"
        @close-auto-focus="onClosed"
      >
        <UiMenuItems :items="items" @choose="choose" />
      </ContextMenuContent>
    </ContextMenuPortal>
  </ContextMenuRoot>
</template>
