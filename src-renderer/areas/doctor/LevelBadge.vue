<script setup lang="ts">
import { CircleCheck, CircleQuestionMark, OctagonAlert, TriangleAlert } from '@lucide/vue';
import type { Level } from '@shared/contract/doctor';
import { t } from '../../i18n/text';
import UiBadge from '../../ui/UiBadge.vue';

/** A finding's level, by shape, colour and word. */
const { level } = defineProps<{ level: Level }>();
const looks = {
  critical: { tone: 'danger', icon: OctagonAlert },
  warning: { tone: 'warn', icon: TriangleAlert },
  unknown: { tone: 'neutral', icon: CircleQuestionMark },
  ok: { tone: 'ok', icon: CircleCheck },
} as const;
</script>

<template>
  <UiBadge class="shrink-0 self-start" v-bind="looks[level]">{{ t(`doctor.level.${level}`) }}</UiBadge>
</template>
