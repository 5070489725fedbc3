<script setup lang="ts">
import { CircleCheck } from '@lucide/vue';
import type { Job } from '@shared/contract/jobs';
import { computed, watch } from 'vue';
import { t } from '../i18n/text';
import { failureOf } from '../rpc/failure';
import UiBanner from '../ui/UiBanner.vue';
import UiButton from '../ui/buttons/UiButton.vue';
import UiFailure from '../ui/UiFailure.vue';
import JobMeter from './JobMeter.vue';
import { useJobs } from './jobs';
import { titleOf, troubleOf } from './words';

/**
 * A job in the place that started it: its progress, then how it ended, until it is dismissed. Slot `again`: a
 * button that retries a failed job.
 */
const { job } = defineProps<{ job: Job }>();
const jobs = useJobs();
const title = computed(() => titleOf(job));

// A failure shown here needs no badge in the status bar, unless this place may close with its connection.
watch(
  () => job.status.state,
  () => {
    const { status } = job;
    if (status.state === 'failed' && failureOf(troubleOf(status.trouble))?.code !== 'CONNECTION_CHANGED')
      jobs.look([job.id]);
  },
  { immediate: true },
);
</script>

<template>
  <div
    v-if="job.status.state === 'running'"
    class="rounded-md border border-line-strong bg-surface p-3"
    aria-live="polite"
  >
    <div class="mb-2 flex items-center gap-3">
      <p class="min-w-0 flex-1 font-medium">{{ title }}</p>
      <UiButton size="sm" :busy="job.status.cancelling" @click="jobs.cancel(job.id)">
        {{ job.status.cancelling ? t('jobs.cancelling') : t('jobs.cancel') }}
      </UiButton>
    </div>
    <JobMeter :job="job" />
  </div>
  <div v-else-if="job.status.state === 'failed'" class="flex flex-col gap-2">
    <p class="font-medium break-words">{{ title }}</p>
    <UiFailure :error="troubleOf(job.status.trouble)">
      <template #actions>
        <slot name="again" />
        <UiButton size="sm" @click="jobs.dismiss(job.id)">{{ t('jobs.dismiss') }}</UiButton>
      </template>
    </UiFailure>
  </div>
  <UiBanner v-else :tone="job.status.state === 'done' ? 'ok' : 'info'" :title="title">
    <template #actions>
      <UiButton size="sm" :icon="CircleCheck" @click="jobs.dismiss(job.id)">{{ t('jobs.dismiss') }}</UiButton>
    </template>
  </UiBanner>
</template>
