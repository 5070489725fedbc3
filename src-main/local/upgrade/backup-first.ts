import type { ConnectionRef } from '@shared/contract/base/connection-ref';
import { Failure } from '../../base/failure';
import type { JobHandle, Jobs } from '../../jobs/jobs';

/** See `Backups`. */
export interface ListedBackups {
  start(connection: ConnectionRef, target: { readonly kind: 'folder' }): JobHandle<'backUp'>;
}

/** Saves a listed backup as a job of its own, and returns its file. Throws why that failed, and ETCD_CHANGE_NOT_BACKED_UP. */
export async function backUpFirst(
  connection: ConnectionRef,
  { backups, jobs }: { readonly backups: ListedBackups; readonly jobs: Pick<Jobs, 'cancel'> },
  signal: AbortSignal,
): Promise<string> {
  signal.throwIfAborted();
  const job = backups.start(connection, { kind: 'folder' });
  signal.addEventListener('abort', () => void jobs.cancel(job.id));
  const end = await job.ended;
  if (end.state === 'done') return end.result.path;
  if (end.state !== 'failed') throw new Failure('ETCD_CHANGE_NOT_BACKED_UP', {});
  if (end.trouble.kind === 'bug') throw new Error(end.trouble.detail);
  throw new Failure(end.trouble.failure.code, end.trouble.failure.data);
}
