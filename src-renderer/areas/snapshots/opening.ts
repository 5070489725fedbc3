import type { OpenRequest } from '@shared/contract/snapshots';
import { computed, onScopeDispose, ref, shallowRef } from 'vue';
import { useAttempt } from '../../actions/attempt';
import { uploadFile } from '../../app/upload';
import { useJobs } from '../../jobs/jobs';
import { troubleOf } from '../../jobs/words';
import { openPlace } from '../../navigation/open-place';
import { engine } from '../../rpc/engine';

/** Uploads and opens a snapshot, then shows its keys and calls `opened`. The end of the effect scope cancels it. */
export function useOpening(opened: () => void) {
  const jobs = useJobs();
  const { busy, error, attempt } = useAttempt();
  const upload = shallowRef<{ readonly file: File; readonly sent: number } | null>(null);
  const jobId = ref<string | null>(null);
  const left = new AbortController();
  onScopeDispose(() => left.abort());

  async function uploaded(file: File): Promise<OpenRequest | null> {
    const sent = (bytes: number) => (upload.value = { file, sent: (upload.value?.sent ?? 0) + bytes });
    sent(0);
    try {
      const { path, name } = await uploadFile(file, { signal: left.signal, sent });
      return { path, upload: { name, modifiedAt: new Date(file.lastModified).toISOString() } };
    } catch (failure) {
      if (left.signal.aborted) return null;
      throw failure;
    } finally {
      upload.value = null;
    }
  }

  async function run(request: OpenRequest): Promise<void> {
    const { job } = await engine.snapshots.open(request);
    jobId.value = job;
    const cancel = () => void jobs.cancel(job);
    if (left.signal.aborted) cancel();
    left.signal.addEventListener('abort', cancel);
    const { status } = await jobs.endOf('openSnapshot', job);
    left.signal.removeEventListener('abort', cancel);
    jobId.value = null;
    // The dialog or the switcher tells the outcome.
    void jobs.dismiss(job);
    if (left.signal.aborted) return;
    if (status.state === 'failed') error.value = troubleOf(status.trouble);
    if (status.state !== 'done') return;
    openPlace({ area: 'keys', connection: { kind: 'remote', id: status.result.id }, parts: {} });
    opened();
  }

  return {
    busy,
    error,
    upload,
    job: computed(() => jobs.find(jobId.value)),
    open: (what: OpenRequest | File) =>
      attempt(async () => {
        const request = what instanceof File ? await uploaded(what) : what;
        if (request) await run(request);
      }),
  };
}
