<script setup lang="ts">
import { LoaderCircle } from '@lucide/vue';
import type { Component } from 'vue';
import { lockDialogWhile } from './dialog-lock';
import { buttonClass, type ButtonSize, type ButtonVariant } from './button-style';

/** A button with words. While `busy` it keeps its size, shows a spinner, ignores clicks and locks the fields of its dialog. */
const {
  variant = 'default',
  size = 'md',
  icon,
  busy,
  inBackground,
  disabled,
  refusal,
  type = 'button',
} = defineProps<{
  variant?: ButtonVariant | undefined;
  size?: ButtonSize | undefined;
  icon?: Component | undefined;
  busy?: boolean | undefined;
  /** Whether the user may go on editing its dialog while it is busy. */
  inBackground?: boolean | undefined;
  disabled?: boolean | undefined;
  /** Why it cannot be used, as a sentence: disables it, and is its hint. */
  refusal?: string | null | undefined;
  type?: 'button' | 'submit' | undefined;
}>();
lockDialogWhile(() => busy && !inBackground);
</script>

<template>
  <button
    :type="type"
    :class="buttonClass(variant, size, 'text')"
    :disabled="disabled || busy || Boolean(refusal)"
    :aria-description="refusal ?? undefined"
    :data-hint="refusal ?? undefined"
    :aria-busy="busy || undefined"
  >
    <LoaderCircle v-if="busy" class="size-3.5 animate-spin" aria-hidden="true" />
    <component :is="icon" v-else-if="icon" class="size-3.5" aria-hidden="true" />
    <slot />
  </button>
</template>
