import { effectScope, watch } from 'vue';
import { useJobs } from '../../../jobs/jobs';
import { titleOf } from '../../../jobs/words';
import { showToast } from '../../../ui/overlays/toast';

/** Shows a toast when an export is done, also if its dialog was closed long before. A failed job shows in the status bar. */
export function announceWhenDone(id: string): void {
  const jobs = useJobs();
  const scope = effectScope(true);
  scope.run(() =>
    watch(
      () => jobs.find(id),
      (job) => {
        if (!job || job.status.state === 'running') return;
        if (job.status.state === 'done') showToast({ tone: 'ok', title: titleOf(job) });
        queueMicrotask(() => scope.stop());
      },
      { immediate: true },
    ),
  );
}
