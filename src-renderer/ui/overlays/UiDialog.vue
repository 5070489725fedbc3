<script setup lang="ts">
import { X } from '@lucide/vue';
import {
  DialogClose,
  DialogContent,
  DialogDescription,
  DialogOverlay,
  DialogPortal,
  DialogRoot,
  DialogTitle,
} from 'reka-ui';
import { ref, useSlots, useTemplateRef, watch } from 'vue';
import { t } from '../../i18n/text';
import { buttonClass } from '../buttons/button-style';
import { provideDialogLock } from '../buttons/dialog-lock';

/**
 * A modal dialog: moves the focus to its first control, traps it, closes with Escape, and returns the focus.
 * While one of its buttons is busy, all but its footer is locked, because what is typed then would be lost.
 * Once the user has typed in it, a click beside it no longer closes it.
 * Slots: default, `footer`.
 */
const {
  title,
  description,
  size = 'md',
} = defineProps<{
  title: string;
  description?: string | undefined;
  size?: 'sm' | 'md' | 'lg' | 'xl' | undefined;
}>();
const open = defineModel<boolean>('open', { required: true });
const slots = useSlots();
const fields = useTemplateRef<HTMLElement>('fields');
const isLocked = provideDialogLock(() => fields.value?.closest<HTMLElement>('[role=dialog]'));
const hasInput = ref(false);
watch(open, () => (hasInput.value = false));

/** The library reports a press only while no popup is open above the dialog. Only the click tells whether it is a double one. */
let isPressed = false;
function onPressOutside(event: Event): void {
  event.preventDefault();
  isPressed = true;
}
function onShadeClick({ detail }: MouseEvent): void {
  if (isPressed && detail <= 1 && !hasInput.value) open.value = false;
  isPressed = false;
}

const widths = {
  sm: 'max-w-[400px]',
  md: 'max-w-[520px]',
  lg: 'max-w-[720px]',
  xl: 'max-w-[1280px]',
} as const;
/** Without a description, the attribute must be absent: an empty one would point nowhere. */
const described = () => (description === undefined ? { 'aria-describedby': undefined } : {});
</script>

<template>
  <DialogRoot v-model:open="open">
    <DialogPortal>
      <DialogOverlay class="fixed inset-0 z-50 animate-[fade-in_120ms] bg-shade" @click="onShadeClick" />
      <DialogContent
        v-bind="described()"
        class="fixed top-1/2 left-1/2 z-50 flex max-h-[calc(var(--window-height)-48px)] w-[calc(var(--window-width)-48px)] -translate-x-1/2 -translate-y-1/2 animate-[fade-in_120ms] flex-col rounded-xl border border-line-strong bg-raised shadow-lift outline-none"
        :class="widths[size]"
        @pointer-down-outside="onPressOutside"
      >
        <header
          class="max-h-[calc(var(--window-height)/4)] shrink-0 overflow-y-auto pt-4 pr-14 pb-3 pl-5 wrap-anywhere"
        >
          <DialogTitle class="text-lg font-semibold">{{ title }}</DialogTitle>
          <DialogDescription v-if="description" class="mt-0.5 text-ink-muted">{{
            description
          }}</DialogDescription>
        </header>
        <div class="min-h-0 flex-1 overflow-y-auto px-5 pt-1 pb-5">
          <fieldset
            ref="fields"
            class="contents"
            role="none"
            :disabled="isLocked"
            @input="hasInput = true"
            @paste.capture="hasInput = true"
          >
            <slot />
          </fieldset>
        </div>
        <footer
          v-if="slots['footer']"
          class="flex items-center justify-end gap-2 border-t border-line px-5 py-3"
        >
          <slot name="footer" />
        </footer>
        <!-- Last in the DOM, because the first control gets the focus when the dialog opens. -->
        <DialogClose
          :class="buttonClass('ghost', 'md', 'icon')"
          class="absolute top-4 right-3"
          :aria-label="t('ui.close')"
          :title="t('ui.close')"
        >
          <X class="size-4" aria-hidden="true" />
        </DialogClose>
      </DialogContent>
    </DialogPortal>
  </DialogRoot>
</template>
