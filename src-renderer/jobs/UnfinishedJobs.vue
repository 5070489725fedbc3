<script setup lang="ts">
import { computed } from 'vue';
import { t } from '../i18n/text';
import UiBanner from '../ui/UiBanner.vue';
import JobPlace from './JobPlace.vue';
import { useJobs } from './jobs';
import { incompleteCopiesOf, type Keys, runningOn } from './unfinished';
import { titleOf } from './words';

/** Warns in a dialog when its action would get in the way of a job. */
const { keys, target, deletes } = defineProps<{
  keys: Keys;
  /** The key or prefix that the action copies them to. */
  target?: string;
  /** Whether the action deletes those keys. People move keys by copying and then deleting them. */
  deletes?: boolean;
}>();
const jobs = useJobs();
const unfinished = computed(() => [
  ...new Set([...runningOn(keys, jobs.all), ...(target ? runningOn(target, jobs.all) : [])]),
  ...(deletes ? incompleteCopiesOf(keys, jobs.all) : []),
]);
const losesKeys = computed(
  () =>
    deletes && unfinished.value.some(({ kind, about }) => kind === 'applyChange' && about.action === 'copy'),
);
const title = computed(() => {
  const runs = unfinished.value.some(({ status }) => status.state === 'running');
  return t(runs ? 'jobs.unfinished' : 'jobs.incompleteCopy', {}, unfinished.value.length);
});
</script>

<template>
  <UiBanner v-if="unfinished.length > 0" tone="warn" :title="title">
    <ul class="my-1 list-disc pl-4 break-words">
      <li v-for="job in unfinished" :key="job.id">
        {{ titleOf(job) }}
        <JobPlace v-if="job.connection" :job="job" :connection="job.connection" />
      </li>
    </ul>
    <p class="text-ink-muted">{{ t(losesKeys ? 'jobs.unfinishedLost' : 'jobs.unfinishedText') }}</p>
  </UiBanner>
</template>
