import type { ReadyPlan } from '@shared/contract/changes';
import type { JobOf } from '@shared/contract/jobs';
import { computed, ref, shallowRef } from 'vue';
import { useAttempt } from '../actions/attempt';
import { useJobs } from '../jobs/jobs';
import { engine } from '../rpc/engine';
import { asConfirmed } from '../rpc/wire';
import { closeReview, type Review } from './review';
import { announceEnd, isComplete } from './undo';

/** Most changes are written at once. Only a job that takes longer than this is shown. Milliseconds. */
const SHOWN_AFTER_MS = 400;

/** Applies the plan of a review, and follows its job to the end, also after the dialog is closed. */
export function useApplying({ onApplied, instead }: Review) {
  const jobs = useJobs();
  const { busy, error, attempt, isClosed } = useAttempt();
  const slow = ref<string | null>(null);
  const unfinished = shallowRef<JobOf<'applyChange'> | null>(null);

  async function run(plan: ReadyPlan): Promise<void> {
    if (instead) {
      await instead.run(plan);
      if (!isClosed()) closeReview();
      return;
    }
    const started = await engine.changes.apply({ plan: plan.plan }, asConfirmed());
    const timer = setTimeout(() => (slow.value = started.job), SHOWN_AFTER_MS);
    const job = await jobs.endOf('applyChange', started.job);
    clearTimeout(timer);
    slow.value = null;
    if (!isComplete(job) && !isClosed()) {
      unfinished.value = job;
      jobs.look([job.id]);
      return;
    }
    if (!isClosed()) closeReview();
    announceEnd(job);
    if (isComplete(job)) onApplied?.();
  }

  return {
    busy,
    error,
    /** The job while it is worth showing: it takes a while, or it has not written everything. */
    job: computed(() => {
      const running = jobs.find(slow.value);
      return running?.kind === 'applyChange' ? running : unfinished.value;
    }),
    apply: (plan: ReadyPlan) => attempt(() => run(plan)),
    forget: (): void => {
      unfinished.value = null;
      error.value = null;
    },
  };
}
