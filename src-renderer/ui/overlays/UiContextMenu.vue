<script setup lang="ts">
import { ContextMenuContent, ContextMenuPortal, ContextMenuRoot, ContextMenuTrigger } from 'reka-ui';
import type { MenuItem } from './menu';
import { useMenuClosing } from './menu-closing';
import UiMenuItems from './UiMenuItems.vue';

/**
 * A menu at the pointer, opened by a right click or the menu key on the slot. `items` may still be set in a
 * capturing `contextmenu` listener; a listener that stops the event keeps the menu closed.
 */
const { label, items } = defineProps<{ label: string; items: readonly MenuItem[] }>();

let opener: Element | null = null;
function onOpen(isOpen: boolean): void {
  if (isOpen) opener = document.activeElement;
}
const { choose, onOutside, onClosed } = useMenuClosing(() => opener);
</script>

<template>
  <ContextMenuRoot :modal="false" @update:open="onOpen">
    <ContextMenuTrigger as-child><slot /></ContextMenuTrigger>
    <ContextMenuPortal>
      <ContextMenuContent
        class="popup max-h-[calc(var(--reka-context-menu-content-available-height)/var(--scale))] max-w-80 min-w-44 animate-[pop-in_100ms] overflow-y-auto empty:opacity-0"
        :collision-padding="8"
        :aria-label="label"
        @interact-outside="onOutside"
        @close-auto-focus="onClosed"
      >
        <UiMenuItems :items="items" @choose="choose" />
      </ContextMenuContent>
    </ContextMenuPortal>
  </ContextMenuRoot>
</template>
