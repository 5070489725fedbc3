<script setup lang="ts">
import { ArrowLeft, ArrowRight, ListChecks } from '@lucide/vue';
import type { ConnectionRef } from '@shared/contract/base/connection-ref';
import { isOver, latestPage } from '@shared/contract/drills';
import { computed, onScopeDispose, watchEffect } from 'vue';
import { registerCommands } from '../../actions/commands';
import { failureSentence } from '../../i18n/failure-text';
import { t } from '../../i18n/text';
import { isAudience, isScripted } from '../../navigation/presenting';
import { openArea } from '../../navigation/shown-area';
import UiButton from '../../ui/buttons/UiButton.vue';
import DrillNotes from './DrillNotes.vue';
import DrillPromises from './DrillPromises.vue';
import { phaseText } from './facts';
import { useDrills } from './store';

/** The step of a drill, below the ring of its cluster. Going back shows an earlier step again; it undoes nothing. */
const { connection } = defineProps<{ connection: ConnectionRef }>();
const drills = useDrills();
const run = computed(() =>
  connection.kind === 'local' && drills.run?.cluster?.id === connection.cluster ? drills.run : null,
);
const phase = computed(() => run.value?.phase ?? { kind: 'preparing' as const });

const page = computed(() => run.value?.page ?? 0);
const step = computed(() =>
  run.value && phase.value.kind !== 'preparing' && page.value <= run.value.step
    ? run.value.steps[page.value]
    : undefined,
);
const isLookingBack = computed(() => run.value !== null && page.value < latestPage(run.value));
const showsEnd = computed(() => !isLookingBack.value && isOver(phase.value));
const nextText = computed(() =>
  isLookingBack.value
    ? t('drills.forward')
    : t('drills.next', { title: run.value?.steps[page.value + 1]?.title ?? t('drills.check') }),
);

watchEffect(() => (isScripted.value = run.value !== null && phase.value.kind !== 'failed'));
onScopeDispose(() => (isScripted.value = false));

function next(): void {
  if (isLookingBack.value) void drills.turnPage(1);
  else if (phase.value.kind === 'waiting') void drills.next();
}
const back = () => void drills.turnPage(-1);

// A presenter's remote control sends PageDown and PageUp.
registerCommands(() =>
  [
    {
      id: 'drills.next',
      title: nextText.value,
      shortcut: 'ArrowRight',
      otherShortcut: 'PageDown',
      run: next,
    },
    { id: 'drills.back', title: t('drills.back'), shortcut: 'ArrowLeft', otherShortcut: 'PageUp', run: back },
  ].map((command) => ({
    ...command,
    group: t('drills.title'),
    enabled: () => run.value !== null && !isAudience,
  })),
);
</script>

<template>
  <section
    v-if="run"
    class="flex min-h-[8em] shrink-0 gap-[1em] border-t border-line bg-surface px-[1em] py-[0.6em] @max-[800px]:order-first"
    :aria-label="run.title"
  >
    <div class="min-w-0 flex-1 break-words" aria-live="polite">
      <template v-if="step">
        <h3 class="text-[1.2em] font-semibold">
          <span class="mr-[0.3em] text-accent">{{ page + 1 }}/{{ run.steps.length }}</span> {{ step.title }}
          <span v-if="isLookingBack" class="text-[0.6em] font-normal text-warn">{{
            t('drills.earlier')
          }}</span>
        </h3>
        <p>{{ step.say }}</p>
        <DrillNotes class="text-[0.8em]" :notes="step.notes" :awaits="isLookingBack ? null : run.awaits" />
      </template>
      <template v-else-if="phase.kind === 'ended'">
        <h3 class="text-[1.2em] font-semibold">{{ phaseText(run) }}</h3>
        <DrillPromises class="pt-[0.3em] text-[0.75em] @min-[800px]:grid-cols-2" :report="phase.report" />
      </template>
      <p v-else-if="phase.kind === 'failed' && phase.failure" class="text-danger">
        {{ failureSentence(phase.failure) }}
      </p>
      <p v-else>{{ phaseText(run) }}</p>
    </div>
    <div v-if="!isAudience" class="flex shrink-0 flex-col items-end justify-end gap-2 text-base">
      <UiButton v-if="showsEnd" variant="primary" @click="openArea('drills')">{{
        t('drills.openReport')
      }}</UiButton>
      <UiButton
        v-else
        variant="primary"
        :icon="ArrowRight"
        :busy="!isLookingBack && phase.kind !== 'waiting'"
        @click="next"
        >{{ nextText }}</UiButton
      >
      <UiButton variant="ghost" :icon="ArrowLeft" :disabled="page === 0" @click="back">{{
        t('drills.back')
      }}</UiButton>
      <p class="text-sm text-ink-muted">{{ t('drills.keys') }}</p>
    </div>
  </section>
  <p v-else-if="!isAudience" class="shrink-0 px-3 pb-2 text-base">
    <UiButton variant="ghost" :icon="ListChecks" @click="openArea('drills')">{{
      t('drills.invite')
    }}</UiButton>
  </p>
</template>
