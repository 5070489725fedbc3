<script setup lang="ts">
import { piecesOf } from './marks';

/** A text in which the matches of a search are marked. */
const { text, search, ignoreCase } = defineProps<{ text: string; search: string; ignoreCase?: boolean }>();
</script>

<template>
  <component
    :is="piece.isMatch ? 'mark' : 'span'"
    v-for="(piece, index) in piecesOf(text, search, ignoreCase)"
    :key="index"
    :class="{ 'rounded-sm bg-accent/25 text-ink': piece.isMatch }"
    >{{ piece.text }}</component
  >
</template>
