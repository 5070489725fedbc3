<script setup lang="ts">
import { computed } from 'vue';
import UiDiff from '../../../ui/UiDiff.vue';
import { type Draft, originOf, textLike } from '../drafts/drafts';

/** What an unsaved edit changes, in a dialog. */
const { draft } = defineProps<{ draft: Draft }>();
const before = computed(() => textLike(draft, originOf(draft) ?? new Uint8Array(0)));
</script>

<template>
  <div class="flex max-h-[calc(var(--window-height)-330px)] min-h-16 flex-col">
    <UiDiff :before="before" :after="draft.text" :language="draft.mode === 'json' ? 'json' : 'text'" />
  </div>
</template>
