<script setup lang="ts">
import { computed } from 'vue';

/**
 * A name that may be an endpoint, or a text with one in it, cut in the middle where there is no room: hosts of one cluster often differ at their
 * end, and endpoints of one host in their ports. Other names are cut at the end.
 */
const { text } = defineProps<{ text: string }>();

/**
 * The tail is the port, up to four characters before it, and what follows. It is cut only to leave room for the ellipsis, so the head
 * has at least four characters, which are as wide as that room.
 */
const parts = computed(() => {
  const [, head = text, tail = ''] = /^(.{4,}?)(.{0,4}:\d{1,5}(?=$|[\s,)]).*)$/.exec(text) ?? [];
  return { head, tail };
});
</script>

<template>
  <span v-if="parts.tail === ''" class="truncate">{{ text }}</span>
  <span v-else class="inline-flex max-w-full min-w-0" :title="text"
    ><span class="truncate">{{ parts.head }}</span
    ><span class="flex max-w-[calc(100%-1.7em)] shrink-0 justify-end overflow-hidden whitespace-pre">{{
      parts.tail
    }}</span></span
  >
</template>
