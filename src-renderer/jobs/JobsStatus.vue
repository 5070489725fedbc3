<script setup lang="ts">
import { CircleAlert, ListChecks } from '@lucide/vue';
import { computed, onScopeDispose, ref, watch } from 'vue';
import { t } from '../i18n/text';
import { registerCommands } from '../actions/commands';
import { transportState } from '../rpc/engine';
import UiPopover from '../ui/overlays/UiPopover.vue';
import UiProgressRing from '../ui/UiProgressRing.vue';
import JobsPanel from './JobsPanel.vue';
import { useJobs } from './jobs';
import { shareOf, titleOf } from './words';

/** The button of the status bar that shows what runs and opens the panel of jobs. Not there before the first job. */
const jobs = useJobs();
const open = ref(false);

/** While the link is lost, nobody knows what runs. */
const isBusy = computed(() => jobs.running.length > 0 && transportState.value !== 'lost');
/** The mean of all running jobs; null when it is unknown for one of them. */
const share = computed(() => {
  const shares = jobs.running.map(({ progress }) => shareOf(progress));
  const known = shares.filter((each) => each !== null);
  return known.length < shares.length ? null : known.reduce((sum, each) => sum + each, 0) / known.length;
});
const text = computed(() => {
  const [first, ...others] = jobs.running;
  if (!first || !isBusy.value) return t('jobs.title');
  if (others.length > 0) return t('jobs.running', { n: jobs.running.length });
  const title = titleOf(first);
  return share.value === null ? title : t('jobs.measured', { title, percent: Math.floor(share.value * 100) });
});

/** Tells a screen reader how jobs ended that ran while this page was open. */
const announced = ref('');
const SAID_MS = 5000;
let said: ReturnType<typeof setTimeout> | undefined;
watch(
  () => jobs.all,
  (now, before) => {
    const ran = new Set(before.filter(({ status }) => status.state === 'running').map(({ id }) => id));
    const ended = now.filter(({ id, status }) => status.state !== 'running' && ran.has(id));
    if (ended.length === 0) return;
    announced.value = ended.map((job) => titleOf(job)).join('. ');
    clearTimeout(said);
    // Cleared soon: a reader should not come across old news, and the same news must be said again when it recurs.
    said = setTimeout(() => (announced.value = ''), SAID_MS);
  },
);
onScopeDispose(() => clearTimeout(said));

registerCommands(() => [
  {
    id: 'jobs.show',
    title: t('jobs.show'),
    group: t('shell.command.view'),
    enabled: () => jobs.known,
    run: () => (open.value = true),
  },
]);
</script>

<template>
  <span class="sr-only" role="status">{{ announced }}</span>
  <UiPopover v-if="jobs.known" v-model:open="open" :label="t('jobs.title')">
    <template #trigger>
      <button
        type="button"
        class="flex h-5 min-w-0 items-center gap-1.5 rounded-sm px-1.5 hover:bg-hover hover:text-ink data-[state=open]:bg-hover data-[state=open]:text-ink"
      >
        <UiProgressRing v-if="isBusy" :share="share" />
        <ListChecks v-else class="size-3.5" aria-hidden="true" />
        <span v-if="isBusy" class="sr-only">{{ t('jobs.title') }}:</span>
        <span class="max-w-72 truncate">{{ text }}</span>
        <span v-if="jobs.unseen.length > 0" class="flex items-center gap-1 font-medium text-danger">
          <CircleAlert class="size-3" aria-hidden="true" />
          {{ t('jobs.failed', { n: jobs.unseen.length }) }}
        </span>
      </button>
    </template>
    <JobsPanel v-slot="{ job }"><slot :job="job" :close="() => (open = false)" /></JobsPanel>
  </UiPopover>
</template>
