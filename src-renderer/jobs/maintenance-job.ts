import type { Job, JobOf } from '@shared/contract/jobs';
import { defineStore } from 'pinia';
import { computed, ref } from 'vue';
import { isSameConnection } from '../connection/choice';
import { useConnection } from '../connection/current';
import { useJobs } from './jobs';

type Maintenance = JobOf<'compact'> | JobOf<'defragment'>;

/** The latest compaction or defragmentation of the current cluster. */
export const useMaintenanceJob = defineStore('jobs.maintenance', () => {
  const connection = useConnection();
  const jobs = useJobs();
  const isMaintenance = (job: Job): job is Maintenance =>
    (job.kind === 'compact' || job.kind === 'defragment') && isSameConnection(job.connection, connection.ref);
  const job = computed(() => jobs.all.findLast(isMaintenance) ?? null);
  return {
    job,
    /** The ID of the job that this window started last. */
    startedHere: ref<string | null>(null),
    runs: (kind: Maintenance['kind']) => job.value?.kind === kind && job.value.status.state === 'running',
  };
});
