<script setup lang="ts">
import { computed } from 'vue';
import { shareLeft, toneOf } from './time-share';

/** The share of its time that a lease has left. Only visual, because the seconds are shown beside it. */
const { remainingMs, grantedTtl } = defineProps<{ remainingMs: number; grantedTtl: number }>();
const share = computed(() => shareLeft(remainingMs, grantedTtl));
const tones = { plenty: 'bg-accent/70', little: 'bg-warn', last: 'bg-danger' } as const;
</script>

<template>
  <span
    class="relative block h-1.5 overflow-hidden rounded-full bg-sunken ring-1 ring-line ring-inset"
    aria-hidden="true"
  >
    <span
      class="absolute inset-y-0 left-0 rounded-full"
      :class="tones[toneOf(share)]"
      :style="{ width: `${(share * 100).toFixed(1)}%` }"
    ></span>
  </span>
</template>
