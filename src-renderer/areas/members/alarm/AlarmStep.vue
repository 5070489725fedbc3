<script setup lang="ts">
import { CircleCheck, CircleDashed } from '@lucide/vue';
import { t } from '../../../i18n/text';

/** One step towards the end of an alarm. The slot has its button. */
const { text, detail = '', isTaken } = defineProps<{ text: string; detail?: string; isTaken?: boolean }>();
</script>

<template>
  <li class="flex flex-wrap items-center gap-2">
    <component
      :is="isTaken ? CircleCheck : CircleDashed"
      class="size-4 shrink-0"
      :class="isTaken ? 'text-ok' : 'text-ink-faint'"
      aria-hidden="true"
    />
    <span class="min-w-0 flex-1 break-words"
      >{{ text }} <span class="text-ink-muted">{{ detail }}</span></span
    >
    <span v-if="isTaken" class="sr-only">{{ t('members.alarm.taken') }}</span>
    <slot />
  </li>
</template>
