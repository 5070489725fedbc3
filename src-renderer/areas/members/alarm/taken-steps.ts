import { defineStore } from 'pinia';
import { computed, reactive, ref, watch } from 'vue';
import { useConnection } from '../../../connection/current';
import { lacksSpace } from '../../../members/alarms';
import { useMembers } from '../../../members/members';
import { useMaintenanceJob } from '../../../jobs/maintenance-job';

/**
 * The steps that were taken since NOSPACE was raised. They stay while another area is shown. They go when another cluster
 * is shown, because the alarm could then end and come back unseen. They also go after a deletion, whose space only a new compaction frees.
 */
export const useTakenSteps = defineStore('members.takenSteps', () => {
  const [connection, members] = [useConnection(), useMembers()];
  const taken = reactive(new Set<'compact' | 'defragment'>());
  /** Whether the compaction among them left past revisions. */
  const keptHistory = ref(false);
  /** Only a member that answers can show that the alarm has ended; during its defragmentation it does not answer. */
  const hasEnded = computed(
    () =>
      members.state?.rows.some(({ status, failure }) => status && !failure) === true &&
      !lacksSpace(members.state),
  );
  /** The cluster that answered last. Its ID is not enough, because two plain etcds have the same one. */
  const cluster = computed<readonly string[] | undefined>((last) => {
    const rows = members.state?.rows ?? [];
    const id = rows.find(({ status, failure }) => status && !failure)?.status?.clusterId;
    return id === undefined ? last : [id, ...rows.map(({ endpoint }) => endpoint)];
  });
  const subject = computed(() => JSON.stringify([connection.ref, cluster.value]));
  /** The highest revision of that cluster so far. During the alarm only deletions raise it. */
  const reached = computed<{ readonly of: string; readonly revision: bigint }>((last) => ({
    of: subject.value,
    revision: (members.state?.rows ?? [])
      .map(({ status }) => BigInt(status?.revision ?? 0))
      .reduce((max, each) => (each > max ? each : max), last?.of === subject.value ? last.revision : 0n),
  }));
  const latest = useMaintenanceJob();
  watch([subject, hasEnded, () => reached.value.revision], () => {
    taken.clear();
    latest.startedHere = null;
  });
  watch(
    () =>
      latest.job?.id === latest.startedHere && latest.job.status.state === 'done' ? latest.job.kind : null,
    (kind) => {
      // A defragmentation releases only what was compacted before it.
      if (kind === 'compact') taken.clear();
      if (kind && latest.job?.kind === 'compact')
        keptHistory.value = BigInt(latest.job.about.revision) < reached.value.revision;
      if (kind) taken.add(kind);
    },
  );
  return { taken, keptHistory, subject };
});
