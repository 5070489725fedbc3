<script setup lang="ts">
import { nextTick, useTemplateRef, watch } from 'vue';
import { t } from '../i18n/text';
import UiButton from '../ui/buttons/UiButton.vue';
import JobRow from './JobRow.vue';
import { useJobs } from './jobs';

/** All jobs: those that run, in the order they started, then those that ended, the latest first. The slot adds buttons to a job. */
const jobs = useJobs();
const panel = useTemplateRef<HTMLElement>('panel');

// While the panel is open, every failure counts as seen.
watch(
  () => jobs.unseen,
  (unseen) => {
    if (unseen.length > 0) jobs.look(unseen.map(({ id }) => id));
  },
  { immediate: true },
);

// The pressed button may disappear with its job. The focus then stays in the panel.
watch(
  () => jobs.all,
  async () => {
    await nextTick();
    if (document.activeElement === document.body) panel.value?.focus();
  },
);
</script>

<template>
  <div ref="panel" tabindex="-1" class="flex min-h-0 flex-col outline-none">
    <header class="flex h-10 shrink-0 items-center gap-2 border-b border-line pr-2 pl-3">
      <h2 class="flex-1 font-semibold">{{ t('jobs.title') }}</h2>
      <UiButton v-if="jobs.ended.length > 0" variant="ghost" size="sm" @click="jobs.dismissEnded()">
        {{ t('jobs.clearEnded') }}
      </UiButton>
    </header>
    <ul v-if="jobs.all.length > 0" class="min-h-0 divide-y divide-line overflow-y-auto">
      <JobRow v-for="job in [...jobs.running, ...jobs.ended]" :key="job.id" :job="job"
        ><slot :job="job"
      /></JobRow>
    </ul>
    <div v-else class="px-3 py-4">
      <p class="font-medium">{{ t('jobs.empty') }}</p>
      <p class="text-sm text-ink-muted">{{ t('jobs.emptyText') }}</p>
    </div>
  </div>
</template>
