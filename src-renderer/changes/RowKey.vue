<script setup lang="ts">
import { toText } from '@shared/bytes';
import { computed } from 'vue';
import KeyText from '../values/KeyText.vue';

/** A key on one line. The folder that all rows share is faint, and is cut first. */
const { path, prefix } = defineProps<{ path: Uint8Array; prefix: Uint8Array | undefined }>();

const parts = computed(() => {
  const [whole, shared] = [toText(path), prefix ? toText(prefix) : ''];
  const folder = whole !== shared && whole.startsWith(shared) ? shared : '';
  return { folder, rest: whole.slice(folder.length) };
});
</script>

<template>
  <span class="flex min-w-0 font-mono text-xs">
    <span v-if="parts.folder" class="min-w-4 shrink-[9999] truncate whitespace-pre text-ink-faint">{{
      parts.folder
    }}</span>
    <KeyText class="truncate" :text="parts.rest" one-line />
  </span>
</template>
