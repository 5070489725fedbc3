import { computed, ref, watch } from 'vue';
import { useConnection } from '../../connection/current';
import { useMaintenanceJob } from '../../jobs/maintenance-job';
import { lacksSpace } from '../../members/alarms';
import { useMembers } from '../../members/members';
import { useStorage } from '../../members/storage';

/**
 * The job that the Storage tab shows. One that ended well is shown only if this window followed it, and only while it is the latest
 * news: until NOSPACE is raised or, after a compaction, until a database shrinks, whoever defragments it.
 */
export function useNotice() {
  const [connection, members, storage, latest] = [
    useConnection(),
    useMembers(),
    useStorage(),
    useMaintenanceJob(),
  ];
  const followed = ref<string | null>(null);
  /** Of the members that answered last: one that is being defragmented does not. */
  const known = { sizes: new Map<string, number>(), isFull: false };

  watch(
    () => JSON.stringify(connection.ref),
    () => {
      followed.value = null;
      known.sizes.clear();
    },
  );
  watch(
    [() => latest.startedHere, () => latest.job?.status.state === 'running' && latest.job.id],
    ([started, running], [before]) => {
      followed.value = running || (started !== before && started) || followed.value;
    },
  );
  watch([() => storage.state, () => members.state], ([state]) => {
    if (!state?.members.length) return;
    const isFull = lacksSpace(members.state);
    const hasShrunk = state.members.some(({ memberId, size }) => size < (known.sizes.get(memberId) ?? 0));
    const { job } = latest;
    const isOutdated = (isFull && !known.isFull) || (hasShrunk && job?.kind === 'compact');
    if (isOutdated && job?.id === followed.value && job.status.state === 'done') followed.value = null;
    if (members.state?.rows.some(({ status, failure }) => status && !failure)) known.isFull = isFull;
    for (const { memberId, size } of state.members) known.sizes.set(memberId, size);
  });

  return computed(() => {
    const { job } = latest;
    return job?.status.state !== 'done' || job.id === followed.value ? job : null;
  });
}
