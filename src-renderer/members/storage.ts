import type { Job, JobOf } from '@shared/contract/jobs';
import type { MemberSpace } from '@shared/contract/storage';
import { defineStore } from 'pinia';
import { computed, ref } from 'vue';
import { isSameConnection } from '../connection/choice';
import { useConnection } from '../connection/current';
import { useJobs } from '../jobs/jobs';
import { engine } from '../rpc/engine';
import { useLiveOf } from '../rpc/live';

type Maintenance = JobOf<'compact'> | JobOf<'defragment'>;

/** The space of the current cluster's members, and its latest compaction or defragmentation. */
export const useStorage = defineStore('storage', () => {
  const connection = useConnection();
  const jobs = useJobs();
  const feed = useLiveOf(
    () => (connection.snapshot ? null : connection.ref),
    (to, signal) => engine.storage.watch({ connection: to }, { signal }),
    { batched: true },
  );
  const isMaintenance = (job: Job): job is Maintenance =>
    (job.kind === 'compact' || job.kind === 'defragment') && isSameConnection(job.connection, connection.ref);
  const job = computed(() => jobs.all.findLast(isMaintenance) ?? null);
  return {
    state: computed(() => (feed.stale.value ? null : feed.state.value)),
    error: computed(() => feed.failure.value ?? feed.error.value),
    job,
    /** The ID of the job that this window started last. */
    startedHere: ref<string | null>(null),
    runs: (kind: Maintenance['kind']) => job.value?.kind === kind && job.value.status.state === 'running',
  };
});

/** Whether a member has a quota that is more than an assumption. */
export function hasKnownQuota(member: MemberSpace): member is MemberSpace & { readonly quota: number } {
  return member.quota !== null && member.quotaSource !== 'assumed';
}
