<script setup lang="ts">
import { Ban, CircleAlert, CircleCheck, X } from '@lucide/vue';
import type { Job } from '@shared/contract/jobs';
import { computed } from 'vue';
import { t } from '../i18n/text';
import UiButton from '../ui/buttons/UiButton.vue';
import UiDisclosure from '../ui/UiDisclosure.vue';
import UiFailure from '../ui/UiFailure.vue';
import UiIconButton from '../ui/buttons/UiIconButton.vue';
import { formatDateTime } from '../words/format';
import JobMeter from './JobMeter.vue';
import JobPlace from './JobPlace.vue';
import JobSteps from './JobSteps.vue';
import { useJobs } from './jobs';
import { titleOf, tookText, troubleOf } from './words';

/** A job in the panel: its progress, or how it ended, with its steps on demand. The slot holds more buttons. */
const { job } = defineProps<{ job: Job }>();
const jobs = useJobs();
const title = computed(() => titleOf(job));

const LOOKS = {
  done: { icon: CircleCheck, ink: 'text-ok' },
  failed: { icon: CircleAlert, ink: 'text-danger' },
  cancelled: { icon: Ban, ink: 'text-ink-muted' },
} as const;
</script>

<template>
  <li class="flex flex-col gap-1.5 px-3 py-2.5" :aria-label="title">
    <div class="flex items-start gap-2">
      <component
        :is="LOOKS[job.status.state].icon"
        v-if="job.status.state !== 'running'"
        class="mt-0.5 size-4 shrink-0"
        :class="LOOKS[job.status.state].ink"
        aria-hidden="true"
      />
      <div class="min-w-0 flex-1">
        <p class="font-medium break-words">{{ title }}</p>
        <JobPlace v-if="job.connection" :job="job" :connection="job.connection" />
        <p v-if="job.status.state !== 'running'" class="text-xs text-ink-faint">
          <time :datetime="job.status.endedAt">{{ formatDateTime(job.status.endedAt) }}</time>
          <template v-if="tookText(job)"> · {{ tookText(job) }}</template>
        </p>
      </div>
      <UiButton
        v-if="job.status.state === 'running'"
        size="sm"
        :busy="job.status.cancelling"
        :aria-label="job.status.cancelling ? undefined : t('jobs.cancelThis', { title })"
        @click="jobs.cancel(job.id)"
      >
        {{ job.status.cancelling ? t('jobs.cancelling') : t('jobs.cancel') }}
      </UiButton>
      <UiIconButton
        v-else
        size="sm"
        :icon="X"
        :label="t('jobs.dismissThis', { title })"
        @click="jobs.dismiss(job.id)"
      />
    </div>
    <JobMeter v-if="job.status.state === 'running'" :job="job" />
    <UiFailure v-else-if="job.status.state === 'failed'" :error="troubleOf(job.status.trouble)" />
    <div class="flex gap-2 empty:hidden"><slot /></div>
    <UiDisclosure :label="t('jobs.steps')"><JobSteps :job="job" /></UiDisclosure>
  </li>
</template>
