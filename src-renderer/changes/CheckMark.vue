<script setup lang="ts">
import { Check, Minus } from '@lucide/vue';

/** The look of a check box. Its row or button has the role and the state. */
defineProps<{ state: boolean | 'mixed' }>();
</script>

<template>
  <span
    class="flex size-3.5 shrink-0 items-center justify-center rounded-[3px] border"
    :class="state ? 'border-transparent bg-accent text-on-accent' : 'border-stroke bg-canvas'"
    aria-hidden="true"
  >
    <component :is="state === 'mixed' ? Minus : Check" v-if="state" class="size-3" :stroke-width="3" />
  </span>
</template>
