<script setup lang="ts">
import { CircleAlert, CircleCheck, Copy, Info, TriangleAlert, X } from '@lucide/vue';
import {
  ToastAction,
  ToastClose,
  ToastDescription,
  ToastPortal,
  ToastProvider,
  ToastRoot,
  ToastTitle,
  ToastViewport,
} from 'reka-ui';
import { computed, useTemplateRef } from 'vue';
import { t } from '../../i18n/text';
import { buttonClass } from '../buttons/button-style';
import { copyText } from '../clipboard';
import { useElementSize } from '../element-size';
import { dismissToast, type Toast, toasts } from './toast';
import UiButton from '../buttons/UiButton.vue';
import UiIconButton from '../buttons/UiIconButton.vue';

/** Toasts float in a corner. Warnings that stay take rows of their own where this is mounted, so that they cover nothing. */
const looks = {
  info: { icon: Info, ink: 'text-accent' },
  ok: { icon: CircleCheck, ink: 'text-ok' },
  warn: { icon: TriangleAlert, ink: 'text-warn' },
  danger: { icon: CircleAlert, ink: 'text-danger' },
} as const;
/** Errors stay longer, because they must be read. Milliseconds. */
const durations = { info: 4000, ok: 3000, warn: 8000, danger: 12000 } as const;
/** Long enough to notice a mistake and reach the button. Milliseconds. */
const WITH_ACTION_MS = 8000;

function durationOf({ stays, action, tone }: Toast): number {
  return stays ? Infinity : Math.max(durations[tone], action ? WITH_ACTION_MS : 0);
}

const isLasting = ({ stays, tone }: Toast) => stays === true && tone !== 'info';
const passing = computed(() => toasts.value.filter((toast) => !isLasting(toast)));
const staying = computed(() => toasts.value.filter(isLasting));
const rows = useElementSize(useTemplateRef<HTMLElement>('strip'));

function act({ id, action }: (typeof toasts.value)[number]): void {
  dismissToast(id);
  action?.run();
}
</script>

<template>
  <div ref="strip" class="max-h-[30vh] shrink-0 overflow-y-auto" aria-live="assertive">
    <div
      v-for="toast in staying"
      :key="toast.id"
      class="flex items-start gap-2 border-t border-line-strong bg-raised py-1 pr-1.5 pl-3"
    >
      <component
        :is="looks[toast.tone].icon"
        class="mt-1 size-4 shrink-0"
        :class="looks[toast.tone].ink"
        aria-hidden="true"
      />
      <p class="min-w-0 flex-1 py-0.5 break-words">
        <span class="mr-2 font-medium">{{ toast.title }}</span>
        <span class="text-ink-muted">{{ toast.text }}</span>
      </p>
      <UiButton v-if="toast.action" size="sm" @click="act(toast)">{{ toast.action.label }}</UiButton>
      <UiIconButton size="sm" :icon="X" :label="t('ui.close')" @click="dismissToast(toast.id)" />
    </div>
  </div>
  <ToastProvider :label="t('ui.notification')">
    <ToastRoot
      v-for="toast in passing"
      :key="toast.id"
      :duration="durationOf(toast)"
      :type="toast.tone === 'danger' || toast.tone === 'warn' ? 'foreground' : 'background'"
      class="flex w-[340px] animate-[slide-in_140ms] gap-2.5 rounded-lg border border-line-strong bg-raised py-2.5 pr-2 pl-3 shadow-lift"
      @update:open="(open) => open || dismissToast(toast.id)"
    >
      <component
        :is="looks[toast.tone].icon"
        class="mt-0.5 size-4 shrink-0"
        :class="looks[toast.tone].ink"
        aria-hidden="true"
      />
      <!-- The button moves below a long text. -->
      <div class="flex min-w-0 flex-1 flex-wrap items-start gap-x-2.5 gap-y-1.5">
        <div class="min-w-0 grow">
          <ToastTitle class="max-h-28 overflow-y-auto font-medium break-words">{{ toast.title }}</ToastTitle>
          <ToastDescription v-if="toast.text" class="max-h-60 overflow-y-auto break-words text-ink-muted">{{
            toast.text
          }}</ToastDescription>
          <ToastAction v-if="toast.details" as-child :alt-text="t('ui.copyDetails')">
            <UiButton
              class="pointer-events-auto mt-1.5"
              size="sm"
              :icon="Copy"
              @click="copyText(toast.details)"
            >
              {{ t('ui.copyDetails') }}
            </UiButton>
          </ToastAction>
        </div>
        <ToastAction v-if="toast.action" as-child :alt-text="toast.action.label">
          <UiButton class="pointer-events-auto" size="sm" @click="toast.action.run">
            {{ toast.action.label }}
          </UiButton>
        </ToastAction>
      </div>
      <ToastClose
        class="pointer-events-auto"
        :class="buttonClass('ghost', 'sm', 'icon')"
        :aria-label="t('ui.close')"
      >
        <X class="size-3.5" aria-hidden="true" />
      </ToastClose>
    </ToastRoot>
    <ToastPortal>
      <!-- A large dialog has its buttons where the toasts stand. -->
      <ToastViewport
        :label="(hotkey: string) => t('ui.notifications', { hotkey })"
        class="fixed right-3 bottom-[66px] z-80 flex flex-col gap-2 outline-none over-dialog:top-3 over-dialog:right-20 over-dialog:bottom-auto"
        :style="{ marginBottom: `${rows.height}px` }"
      />
    </ToastPortal>
  </ToastProvider>
</template>
