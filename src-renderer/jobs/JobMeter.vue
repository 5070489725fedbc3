<script setup lang="ts">
import type { Job } from '@shared/contract/jobs';
import { computed } from 'vue';
import { t } from '../i18n/text';
import { transportState } from '../rpc/engine';
import UiProgress from '../ui/UiProgress.vue';
import JobWait from './JobWait.vue';
import { amountText, leftText, rateText, shareOf, stepText, titleOf } from './words';

/** How far a job has come: a bar, its step, the time left, how much is done and how fast. */
const { job } = defineProps<{ job: Job }>();

const share = computed(() => shareOf(job.progress));
const step = computed(() => job.step && stepText(job.kind, job.step));
const left = computed(() => job.progress && leftText(job.progress));
const figures = computed(() =>
  job.progress
    ? [amountText(job.progress), rateText(job.progress)].filter((text) => text !== '').join(' · ')
    : '',
);
</script>

<template>
  <p v-if="transportState === 'lost'" class="text-sm text-ink-muted">{{ t('jobs.notKnown') }}</p>
  <div v-else class="text-sm text-ink-muted">
    <UiProgress class="mb-1.5" :value="share" :max="1" :label="titleOf(job)" />
    <p class="flex justify-between gap-3">
      <span class="min-w-0 truncate" :title="step ?? undefined">{{ step }}</span>
      <span class="shrink-0" aria-live="off">{{ left }}</span>
    </p>
    <p v-if="figures" class="text-xs text-ink-faint" aria-live="off">{{ figures }}</p>
    <JobWait v-if="job.connection" :connection="job.connection" />
  </div>
</template>
