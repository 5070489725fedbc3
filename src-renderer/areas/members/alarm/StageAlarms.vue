<script setup lang="ts">
import { TriangleAlert } from '@lucide/vue';
import { computed } from 'vue';
import { t } from '../../../i18n/text';
import { alarmsOf, hiddenAlarmsOf } from '../../../members/alarms';
import { useMembers } from '../../../members/members';

/** What the banners of a cluster say, as one line each for an audience. */
const members = useMembers();
const lines = computed(() => {
  const { state, divergence } = members;
  const kinds = new Set([...alarmsOf(state).map(({ alarm }) => alarm.kind), ...hiddenAlarmsOf(state)]);
  const alarms = [...kinds].map((kind) => t(`local.trouble.alarm-${kind}.what`));
  return divergence ? [...alarms, t('members.diverged.title')] : alarms;
});
</script>

<template>
  <p
    v-for="line in lines"
    :key="line"
    role="alert"
    class="flex shrink-0 items-center gap-[0.5em] px-[1em] pb-[0.3em] text-danger"
  >
    <TriangleAlert class="size-[1em] shrink-0" aria-hidden="true" />{{ line }}
  </p>
</template>
