<script setup lang="ts">
import { Ellipsis } from '@lucide/vue';
import { DropdownMenuContent, DropdownMenuPortal, DropdownMenuRoot, DropdownMenuTrigger } from 'reka-ui';
import { useTemplateRef, type ComponentPublicInstance } from 'vue';
import { buttonClass, type ButtonSize } from '../buttons/button-style';
import type { MenuItem } from './menu';
import { useMenuClosing } from './menu-closing';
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

const trigger = useTemplateRef<ComponentPublicInstance>('trigger');
const { choose, onOutside, onClosed } = useMenuClosing(() => trigger.value?.$el);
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
