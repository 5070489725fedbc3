<script setup lang="ts">
import { explained } from './glossary';

/** A text that underlines Raft terms and explains each in a tooltip. */
const { text } = defineProps<{ text: string }>();
</script>

<template>
  <template v-for="(piece, place) in explained(text)" :key="place">
    <span
      v-if="piece.hint"
      :data-hint="piece.hint"
      tabindex="0"
      role="term"
      class="cursor-help rounded-sm underline decoration-stroke decoration-dotted underline-offset-[0.2em]"
      >{{ piece.text }}</span
    >
    <template v-else>{{ piece.text }}</template>
  </template>
</template>
