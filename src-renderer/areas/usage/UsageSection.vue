<script setup lang="ts">
import { ScanSearch } from '@lucide/vue';
import { computed, watch } from 'vue';
import { useConnection } from '../../connection/current';
import { t } from '../../i18n/text';
import JobMeter from '../../jobs/JobMeter.vue';
import JobProgress from '../../jobs/JobProgress.vue';
import { useJobs } from '../../jobs/jobs';
import { amountText } from '../../jobs/words';
import { engine } from '../../rpc/engine';
import { useLiveOf } from '../../rpc/live';
import UiButton from '../../ui/buttons/UiButton.vue';
import UiFailure from '../../ui/UiFailure.vue';
import { formatDateTime, formatNumber } from '../../words/format';
import { scanRequest, startScan } from './scan';
import UsageFolders from './UsageFolders.vue';
import UsageKeys from './UsageKeys.vue';
import UsageNotices from './UsageNotices.vue';

/** What fills the shown connection's database: the scan, and what it found. */
const shown = useConnection();
const jobs = useJobs();
const { state, error } = useLiveOf(
  () => shown.ref,
  (connection, signal) => engine.usage.watch({ connection }, { signal }),
);
const span = useLiveOf(
  () => shown.ref,
  (connection, signal) => engine.history.span({ connection }, { signal }),
).state;

const scan = computed(() => state.value?.scan ?? null);
const job = computed(() => jobs.find(state.value?.job ?? null));
const running = computed(() => (job.value?.status.state === 'running' ? job.value : null));
const isCompacted = computed(() => BigInt(span.value?.oldest ?? 0) > BigInt(scan.value?.oldest ?? 1));
const status = computed(() => {
  const progress = running.value?.progress;
  if (!scan.value) return '';
  if (progress) return t('usage.scanning', { progress: amountText(progress) });
  return t('usage.scanned', {
    time: formatDateTime(scan.value.at),
    revision: formatNumber(scan.value.revision),
  });
});

// A small database is scanned when the section opens, and after each compaction.
watch(
  () => state.value && span.value?.oldest,
  (oldest) => {
    const isFresh =
      !isCompacted.value &&
      scan.value &&
      (scan.value.depth > 0 || scan.value.revision === span.value?.newest);
    // Without it, the button is still there.
    if (oldest && shown.ref && !isFresh)
      engine.usage.scanIfSmall(scanRequest(shown.ref)).catch(() => undefined);
  },
);
</script>

<template>
  <section v-if="shown.ref" class="flex flex-col gap-3" :aria-label="t('usage.title')">
    <header class="flex flex-wrap items-center gap-x-3">
      <h3 class="text-sm font-semibold">{{ t('usage.title') }}</h3>
      <p class="flex-1 text-sm text-ink-muted">{{ status }}</p>
      <UiButton v-if="running" size="sm" @click="jobs.cancel(running.id)">{{ t('jobs.cancel') }}</UiButton>
      <UiButton v-else size="sm" :icon="ScanSearch" @click="startScan(shown.ref)">
        {{ scan ? t('usage.scanAgain') : t('usage.scan') }}
      </UiButton>
    </header>
    <UiFailure v-if="error" :error="error" />
    <JobProgress v-if="job?.status.state === 'failed'" :job="job" />
    <template v-if="scan">
      <UsageNotices :scan="scan" :is-compacted="isCompacted" :is-scanning="running !== null" />
      <template v-if="scan.total.keys + scan.total.historyBytes > 0">
        <UsageFolders :connection="shown.ref" :scan="scan" />
        <div class="grid gap-4 xl:grid-cols-2">
          <UsageKeys kind="largest" :rows="scan.largestKeys" :is-estimate="scan.isEstimate" />
          <UsageKeys kind="versions" :rows="scan.mostVersions" :is-estimate="scan.isEstimate" />
        </div>
      </template>
      <p v-else class="text-ink-muted">{{ t('usage.empty') }}</p>
    </template>
    <JobMeter v-else-if="running" :job="running" />
    <p v-else class="text-ink-muted">{{ t('usage.intro') }}</p>
  </section>
</template>
