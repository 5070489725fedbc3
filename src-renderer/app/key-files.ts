import type { Job } from '@shared/contract/jobs';
import type { ExportRequest, ExportTarget, KeyFile } from '@shared/contract/sources';
import { effectScope, watchEffect } from 'vue';
import { useJobs } from '../jobs/jobs';
import { titleOf } from '../jobs/words';
import { engine, engineInfo } from '../rpc/engine';
import { chooseFile, download } from '../ui/files';
import { showToast } from '../ui/overlays/toast';
import { announceFailure } from '../words/announce';
import { uploadFile } from './upload';

/* Files of keys get to and from the engine by their path where the host has file dialogs, and otherwise in pieces. */

/** Lets the user choose a file; null when they cancel. Call it from a click or a key press. */
export async function pickKeyFile(title: string): Promise<KeyFile | null> {
  if (engineInfo.value?.canPickFiles) {
    const { path } = await engine.app.pickFile({ title });
    return path === null ? null : { path, name: path.replace(/^.*[/\\]/, '') };
  }
  const file = await chooseFile();
  return file && uploadFile(file);
}

/**
 * Starts an export and returns its job; null when the user cancels. The desktop app asks where to save it. A browser
 * downloads it as `name` when the job is done. A toast says so.
 */
export async function exportToFile(
  request: Omit<ExportRequest, 'target'>,
  name: string,
): Promise<string | null> {
  const target = await chooseTarget(name);
  if (!target) return null;
  const { job } = await engine.sources.export({ ...request, target });
  deliver(job, target).catch(announceFailure);
  return job;
}

async function chooseTarget(name: string): Promise<ExportTarget | null> {
  if (!engineInfo.value?.canPickFiles) return { kind: 'download', name };
  const { path } = await engine.app.pickFile({ title: '', saveAs: name });
  return path === null ? null : { kind: 'path', path };
}

/** A job that fails shows in its dialog, or else in the status bar. */
async function deliver(id: string, target: ExportTarget): Promise<void> {
  const job = await endOf(id);
  if (job.status.state !== 'done') return;
  if (target.kind === 'download') await downloadExport(id, target.name);
  showToast({ tone: 'ok', title: titleOf(job) });
}

async function downloadExport(job: string, name: string): Promise<void> {
  // The browser moves large blobs to its disk.
  const pieces: Blob[] = [];
  for (let offset = 0; ;) {
    const bytes = await engine.sources.download({ job, offset });
    if (bytes.length === 0) break;
    pieces.push(new Blob([new Uint8Array(bytes)]));
    offset += bytes.length;
  }
  download(name, new Blob(pieces));
}

/** Waits for the end of a job. */
function endOf(id: string): Promise<Job> {
  const jobs = useJobs();
  const scope = effectScope(true);
  return new Promise<Job>((resolve) => {
    scope.run(() =>
      watchEffect(() => {
        const job = jobs.find(id);
        if (job && job.status.state !== 'running') resolve(job);
      }),
    );
  }).finally(() => scope.stop());
}
