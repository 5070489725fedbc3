<script setup lang="ts">
import { ArrowRight, ListChecks, Presentation } from '@lucide/vue';
import { isOver } from '@shared/contract/drills';
import { computed } from 'vue';
import { useConnection } from '../../connection/current';
import { t } from '../../i18n/text';
import { openArea } from '../../navigation/shown-area';
import UiButton from '../../ui/buttons/UiButton.vue';
import { phaseText } from './facts';
import { useDrills } from './store';

/** Says that the shown cluster belongs to a drill, and lets the user go on with it. */
const connection = useConnection();
const drills = useDrills();
const run = computed(() =>
  drills.run?.cluster && drills.run.cluster.id === connection.cluster?.id ? drills.run : null,
);
const status = computed(() => {
  if (!run.value) return '';
  const { phase, step, steps } = run.value;
  if (phase.kind === 'failed') return t('drills.stopped');
  if (phase.kind !== 'acting' && phase.kind !== 'waiting') return phaseText(run.value);
  return t('drills.atStep', { n: step + 1, of: steps.length, title: steps[step]?.title });
});
</script>

<template>
  <section
    v-if="run"
    class="flex min-h-9 shrink-0 flex-wrap items-center gap-x-2 border-t border-line bg-surface px-3"
    :aria-label="t('drills.named', { title: run.title })"
  >
    <ListChecks class="size-3.5 shrink-0 text-ink-muted" aria-hidden="true" />
    <span class="font-medium">{{ t('drills.named', { title: run.title }) }}</span>
    <span class="flex-1 text-ink-muted">{{ status }}</span>
    <UiButton v-if="isOver(run.phase)" size="sm" @click="openArea('drills')">{{
      t('drills.openReport')
    }}</UiButton>
    <template v-else>
      <UiButton size="sm" :icon="ArrowRight" :busy="run.phase.kind !== 'waiting'" @click="drills.next">{{
        t('drills.nextStep')
      }}</UiButton>
      <UiButton v-if="!run.program" size="sm" :icon="Presentation" @click="drills.present">{{
        t('drills.resume')
      }}</UiButton>
    </template>
  </section>
</template>
