<script setup lang="ts">
import { X } from '@lucide/vue';
import { t } from '../i18n/text';
import UiIconButton from './buttons/UiIconButton.vue';

/** A closable pane beside a list. Slots: `actions` in its header, default. */
const { title } = defineProps<{ title: string }>();
const emit = defineEmits<{ close: [] }>();
</script>

<template>
  <section class="flex min-h-0 flex-col border-l border-line bg-surface" :aria-label="title">
    <header class="flex items-center gap-2 border-b border-line py-1 pr-1.5 pl-3">
      <h2 class="min-w-0 flex-1 truncate text-sm font-medium">{{ title }}</h2>
      <slot name="actions" />
      <UiIconButton :icon="X" size="sm" :label="t('ui.closePane', { title })" @click="emit('close')" />
    </header>
    <slot />
  </section>
</template>
