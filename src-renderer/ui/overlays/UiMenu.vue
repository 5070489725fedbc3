<script setup lang="ts">
import { Ellipsis } from '@lucide/vue';
import { DropdownMenuContent, DropdownMenuPortal, DropdownMenuRoot, DropdownMenuTrigger } from 'reka-ui';
import { useTemplateRef, type ComponentPublicInstance } from 'vue';
import { buttonClass, type ButtonSize } from '../buttons/button-style';
import type { MenuItem } from './menu';
import UiMenuItems from './UiMenuItems.vue';

/** A menu behind a button. The slot `trigger` takes one button (`UiButton`); by default it is a "more" button. */
const {
  label,
  items,
  align = 'start',
  size = 'md',
} = defineProps<{
  label: string;
  items: readonly MenuItem[];
  align?: 'start' | 'center' | 'end' | undefined;
  size?: ButtonSize | undefined;
}>();
const open = defineModel<boolean>('open', { default: false });

/**
 * The choice runs after the menu has closed and its button has the focus again: a dialog it opens then keeps
 * the focus, and later returns it to the button.
 */
const trigger = useTemplateRef<ComponentPublicInstance>('trigger');
let chosen: (() => void) | null = null;
function choose(run: () => void): void {
  chosen = run;
  hasLeft = false;
}
function button(): HTMLElement | null {
  const element: unknown = trigger.value?.$el;
  return element instanceof HTMLElement ? element : null;
}
/** Whether the user clicked or moved the focus elsewhere. The button does not take it back then. */
let hasLeft = false;
function onOutside({ target }: Event): void {
  hasLeft = !(target instanceof Node && button()?.contains(target));
}
function onClosed(event: Event): void {
  // The library returns the focus from a timer, which may fire when the user is already typing elsewhere.
  event.preventDefault();
  if (!hasLeft) button()?.focus();
  if (chosen) setTimeout(chosen, 0);
  chosen = null;
  hasLeft = false;
}
</script>

<template>
  <DropdownMenuRoot v-model:open="open" :modal="false">
    <DropdownMenuTrigger ref="trigger" as-child>
      <slot name="trigger">
        <button type="button" :class="buttonClass('ghost', size, 'icon')" :aria-label="label" :title="label">
          <Ellipsis class="size-4" aria-hidden="true" />
        </button>
      </slot>
    </DropdownMenuTrigger>
    <DropdownMenuPortal>
      <DropdownMenuContent
        class="popup max-h-[calc(var(--reka-dropdown-menu-content-available-height)/var(--scale))] max-w-80 min-w-44 animate-[pop-in_100ms] overflow-y-auto"
        :align="align"
        :side-offset="4"
        :collision-padding="8"
        :aria-label="label"
        @interact-outside="onOutside"
        @close-auto-focus="onClosed"
      >
        <UiMenuItems :items="items" @choose="choose" />
      </DropdownMenuContent>
    </DropdownMenuPortal>
  </DropdownMenuRoot>
</template>
