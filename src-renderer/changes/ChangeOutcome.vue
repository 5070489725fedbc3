<script setup lang="ts">
import type { JobOf } from '@shared/contract/jobs';
import { t } from '../i18n/text';
import JobProgress from '../jobs/JobProgress.vue';
import { titleOf, troubleOf } from '../jobs/words';
import UiBanner from '../ui/UiBanner.vue';
import UiFailure from '../ui/UiFailure.vue';

/** The job of a review: its progress, or why it did not write everything. */
defineProps<{ job: JobOf<'applyChange'> }>();
</script>

<template>
  <template v-if="job.status.state === 'running'">
    <JobProgress :job="job" />
    <p class="text-xs text-ink-faint">{{ t('changes.review.background') }}</p>
  </template>
  <template v-else-if="job.status.state === 'failed'">
    <p class="font-medium break-words">{{ titleOf(job) }}</p>
    <UiFailure :error="troubleOf(job.status.trouble)" />
  </template>
  <UiBanner v-else tone="warn" :title="titleOf(job)" />
</template>
