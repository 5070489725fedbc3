<script setup lang="ts">
import { LoaderCircle } from '@lucide/vue';
import type { Component } from 'vue';
import { buttonClass, type ButtonSize, type ButtonVariant } from './button-style';

/** A button with only an icon: `label` is its accessible name and its hint. `pressed` makes it a toggle. */
const {
  icon,
  label,
  size = 'md',
  variant = 'ghost',
  disabled,
  refusal,
  busy,
  // Vue would turn an absent boolean into false, which means "a toggle that is off".
  pressed = null,
} = defineProps<{
  icon: Component;
  label: string;
  size?: ButtonSize | undefined;
  variant?: ButtonVariant | undefined;
  disabled?: boolean | undefined;
  /** Why it cannot be used, as a sentence: disables it, and is its hint. */
  refusal?: string | null | undefined;
  busy?: boolean | undefined;
  pressed?: boolean | null | undefined;
}>();
</script>

<template>
  <button
    type="button"
    :class="buttonClass(variant, size, 'icon')"
    :aria-label="label"
    :data-hint="refusal ?? label"
    :aria-pressed="pressed ?? undefined"
    :aria-busy="busy || undefined"
    :disabled="disabled || busy || Boolean(refusal)"
    :aria-description="refusal ?? undefined"
  >
    <LoaderCircle v-if="busy" class="size-4 animate-spin" aria-hidden="true" />
    <component :is="icon" v-else :class="size === 'sm' ? 'size-3.5' : 'size-4'" aria-hidden="true" />
  </button>
</template>
