import { toText } from '@shared/bytes';
import type { ConnectionRef } from '@shared/contract/base/connection-ref';
import type { JobOf } from '@shared/contract/jobs';
import type { Counted, KeyFolder, PrefixRemovalScope } from '@shared/contract/keys';
import { defineStore } from 'pinia';
import { computed, ref, type Ref, watch } from 'vue';
import { announceChange } from '../../changes/undo';
import { isSameConnection } from '../../connection/choice';
import { useJobs } from '../../jobs/jobs';
import { titleOf } from '../../jobs/words';
import { engine } from '../../rpc/engine';
import { asConfirmed } from '../../rpc/wire';

interface RemovalJob {
  /** The job, from its start until it is dismissed or forgotten; null when there is none. */
  readonly job: Readonly<Ref<JobOf<'removePrefix'> | null>>;
  /** Whether it was started and has not been heard of yet. */
  readonly starting: Readonly<Ref<boolean>>;
  readonly start: (
    wanted: KeyFolder & { confirmed: Counted; scope: PrefixRemovalScope; keepsValues: boolean },
  ) => Promise<void>;
  /** Shows a job that has ended no more. */
  readonly forget: () => void;
}

/** Offers Undo when a deletion that this window started is done, also if its dialog was closed. */
const useRemovalToasts = defineStore('keys.removalToasts', () => {
  const jobs = useJobs();
  const started = ref(new Set<string>());
  watch(
    () => jobs.ended.filter(({ id }) => started.value.has(id)),
    (ended) => {
      for (const job of ended) {
        started.value.delete(job.id);
        if (job.kind === 'removePrefix' && job.status.state === 'done' && job.status.result.change)
          announceChange(job.status.result.change, { title: titleOf(job) });
      }
    },
  );
  return { follow: (id: string) => void started.value.add(id) };
});

/** The job that deletes the keys that begin with `prefix`: the one started here, or one that is under way already. */
export function useRemovalJob(connection: ConnectionRef, prefix: Uint8Array): RemovalJob {
  const jobs = useJobs();
  const toasts = useRemovalToasts();
  const name = toText(prefix);
  const shown = ref<string | null>(null);
  const job = computed(() => {
    const ours = jobs.all.flatMap((each) =>
      each.kind === 'removePrefix' &&
      each.about.prefix === name &&
      isSameConnection(each.connection, connection)
        ? [each]
        : [],
    );
    return ours.find(({ id, status }) => id === shown.value || status.state === 'running') ?? null;
  });
  watch(job, (now) => (shown.value = now?.id ?? shown.value), { immediate: true });

  return {
    job,
    starting: computed(() => shown.value !== null && job.value === null),
    async start(wanted) {
      const started = await engine.keys.removePrefixInBatches({ connection, ...wanted }, asConfirmed());
      shown.value = started.job;
      toasts.follow(started.job);
    },
    forget: () => (shown.value = null),
  };
}
