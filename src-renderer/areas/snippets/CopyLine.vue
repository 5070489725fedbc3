<script setup lang="ts">
import { Copy } from '@lucide/vue';
import { t } from '../../i18n/text';
import UiIconButton from '../../ui/buttons/UiIconButton.vue';
import { announceFailure, copyAnnounced } from '../../words/announce';

/** A text with a button that copies it. `secret` fetches what is copied in its place, and is never shown. */
const { text, label, secret } = defineProps<{
  text: string;
  label: string;
  secret?: (() => Promise<string>) | undefined;
}>();

async function copy(): Promise<void> {
  try {
    await copyAnnounced(secret ? await secret() : text, t('ui.copied'));
  } catch (error) {
    announceFailure(error);
  }
}
</script>

<template>
  <div class="flex min-w-0 items-center gap-2">
    <span class="font-mono text-sm wrap-anywhere" :class="{ 'select-text': !secret }">{{ text }}</span>
    <UiIconButton size="sm" :icon="Copy" :label="t('snippets.copyOf', { what: label })" @click="copy" />
  </div>
</template>
