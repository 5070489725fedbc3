<script setup lang="ts">
import type { ConnectionRef } from '@shared/contract/base/connection-ref';
import { leaseText } from '@shared/lease-id';
import { computed } from 'vue';
import { isSameConnection } from '../../connection/choice';
import { t } from '../../i18n/text';
import JobProgress from '../../jobs/JobProgress.vue';
import { useJobs } from '../../jobs/jobs';
import UiButton from '../../ui/buttons/UiButton.vue';
import { formatClock, formatNumber } from '../../words/format';
import { firstKeyText } from './columns';
import { useLeases } from './store';

/** Why the list changes: a job, a new leader, leases that ran out. It stands below the list, so that no row moves. */
const { connection } = defineProps<{ connection: ConnectionRef }>();
const leases = useLeases();
const jobs = useJobs();

const job = computed(() =>
  jobs.all.findLast((each) => each.kind === 'revokeLeases' && isSameConnection(each.connection, connection)),
);
const newLeaderAt = computed(() => {
  const at = leases.state?.newLeaderAt ?? null;
  return at === leases.seenLeaderAt ? null : at;
});
const ranOut = computed(() =>
  (leases.state?.ranOut ?? []).map((lease) => ({
    ...lease,
    text: t(
      'leases.ranOut.keys',
      { key: firstKeyText(lease), more: formatNumber(lease.keys - 1) },
      lease.keys,
    ),
  })),
);
</script>

<template>
  <div
    v-if="job || newLeaderAt || ranOut.length > 0"
    class="flex max-h-1/2 shrink-0 flex-col gap-2 overflow-y-auto border-t border-line px-3 py-2"
  >
    <JobProgress v-if="job" :job="job" />
    <div v-if="newLeaderAt" class="flex items-center gap-3 text-sm">
      <p role="status" class="min-w-0 flex-1 text-ink-muted">
        <span class="font-medium text-ink">{{
          t('leases.newLeader.title', { at: formatClock(newLeaderAt) })
        }}</span>
        {{ t('leases.newLeader.text') }}
      </p>
      <UiButton size="sm" @click="leases.seenLeaderAt = newLeaderAt">{{
        t('leases.ended.dismiss')
      }}</UiButton>
    </div>
    <ul
      v-if="ranOut.length > 0"
      class="text-sm text-ink-muted select-text"
      :aria-label="t('leases.ranOut.label')"
    >
      <li v-for="{ id, at, text } in ranOut" :key="id + at" class="truncate">
        {{ formatClock(at) }} <code class="mx-1 font-mono text-xs text-ink">{{ leaseText(id) }}</code>
        {{ text }}
      </li>
    </ul>
  </div>
</template>
