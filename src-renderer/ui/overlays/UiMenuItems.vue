<script setup lang="ts">
import { Check, ChevronRight } from '@lucide/vue';
import {
  DropdownMenuCheckboxItem,
  DropdownMenuItem,
  DropdownMenuItemIndicator,
  DropdownMenuPortal,
  DropdownMenuSeparator,
  DropdownMenuSub,
  DropdownMenuSubContent,
  DropdownMenuSubTrigger,
} from 'reka-ui';
import { computed } from 'vue';
import UiColourMark from '../UiColourMark.vue';
import UiEndpoint from '../UiEndpoint.vue';
import { inPlace, type MenuItem, rowsOf } from './menu';

/** The entries of a menu, the same behind a button and at the pointer. */
const { items } = defineProps<{ items: readonly MenuItem[] }>();
const emit = defineEmits<{ choose: [run: () => void] }>();
const entries = computed<readonly MenuItem[]>((before = []) => inPlace(before, items));
</script>

<template>
  <template v-for="(item, index) in rowsOf(entries)" :key="item.kind === 'separator' ? index : item.id">
    <DropdownMenuSeparator v-if="item.kind === 'separator'" class="my-1 h-px bg-line" />
    <DropdownMenuSub v-else-if="item.kind === 'submenu'">
      <DropdownMenuSubTrigger class="popup-item data-[state=open]:bg-hover" :text-value="item.label">
        <component :is="item.icon" v-if="item.icon" class="size-4 shrink-0 opacity-80" aria-hidden="true" />
        <span class="flex-1">{{ item.label }}</span>
        <ChevronRight class="ml-4 size-3.5 shrink-0 text-ink-muted" aria-hidden="true" />
      </DropdownMenuSubTrigger>
      <DropdownMenuPortal>
        <DropdownMenuSubContent
          class="popup max-w-80 min-w-44"
          :side-offset="6"
          :align-offset="-5"
          :collision-padding="8"
        >
          <UiMenuItems :items="item.items" @choose="emit('choose', $event)" />
        </DropdownMenuSubContent>
      </DropdownMenuPortal>
    </DropdownMenuSub>
    <DropdownMenuCheckboxItem
      v-else-if="item.kind === 'check'"
      class="popup-item"
      :model-value="item.checked"
      :disabled="item.disabled ?? false"
      :text-value="item.label"
      @select="emit('choose', item.run)"
    >
      <span class="flex size-4 shrink-0 items-center justify-center">
        <DropdownMenuItemIndicator><Check class="size-3.5" aria-hidden="true" /></DropdownMenuItemIndicator>
      </span>
      <UiColourMark v-if="item.colour" :colour="item.colour" />
      <span class="flex max-w-80 min-w-0 flex-col">
        <UiEndpoint :text="item.label" />
        <span v-if="item.hint" class="text-xs text-ink-faint">{{ item.hint }}</span>
        <UiEndpoint v-if="item.endpoint" class="text-xs text-ink-faint" :text="item.endpoint" />
      </span>
    </DropdownMenuCheckboxItem>
    <DropdownMenuItem
      v-else
      class="popup-item"
      :class="item.danger ? 'text-danger data-[highlighted]:bg-danger/12' : ''"
      :disabled="item.disabled ?? false"
      :text-value="item.label"
      @select="emit('choose', item.run)"
    >
      <component :is="item.icon" v-if="item.icon" class="size-4 shrink-0 opacity-80" aria-hidden="true" />
      <span class="flex min-w-0 flex-1 flex-col">
        <span>{{ item.label }}</span>
        <span v-if="item.hint" class="text-xs text-ink-faint">{{ item.hint }}</span>
      </span>
      <kbd v-if="item.shortcut" class="ml-4">{{ item.shortcut }}</kbd>
    </DropdownMenuItem>
  </template>
</template>
