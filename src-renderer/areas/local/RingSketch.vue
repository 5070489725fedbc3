<script setup lang="ts">
import { CircleDot, Crown } from '@lucide/vue';

/** Illustrates the empty area: three nodes, one of them the leader. */
</script>

<template>
  <div class="relative h-[132px] w-[220px]" aria-hidden="true">
    <svg class="absolute inset-0" width="220" height="132">
      <ellipse class="fill-none stroke-line" cx="110" cy="78" rx="76" ry="50" stroke-width="1.5" />
      <g class="fill-leader-line stroke-leader-line" stroke-width="2">
        <line x1="96" y1="50" x2="61" y2="86" />
        <line x1="124" y1="50" x2="159" y2="86" />
        <path d="M-8,-4.5 L0,0 L-8,4.5 Z" stroke="none" transform="translate(58 89) rotate(134)" />
        <path d="M-8,-4.5 L0,0 L-8,4.5 Z" stroke="none" transform="translate(162 89) rotate(46)" />
      </g>
    </svg>
    <span
      class="absolute top-1 left-[84px] flex size-[52px] items-center justify-center rounded-full bg-leader-fill text-on-leader ring-6 ring-leader-fill/30"
    >
      <Crown class="size-6" />
    </span>
    <span class="follower left-5"><CircleDot class="size-5" /></span>
    <span class="follower right-5"><CircleDot class="size-5" /></span>
  </div>
</template>

<style scoped>
.follower {
  position: absolute;
  bottom: 0;
  display: flex;
  align-items: center;
  justify-content: center;
  width: 44px;
  height: 44px;
  border: 1.5px solid color-mix(in srgb, var(--follower) 55%, transparent);
  border-radius: 50%;
  background: color-mix(in srgb, var(--follower) 14%, var(--canvas));
  color: var(--follower);
}
</style>
