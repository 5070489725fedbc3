import { errorText, Failure, systemErrorCode } from '../../base/failure';
import { fileFailure } from '../../base/files/file-failure';

/** Why the system could not start the etcd at `path`. An error that is not the system's stays as it is. */
export function spawnFailure(error: unknown, path: string, version: string): unknown {
  const code = systemErrorCode(error);
  if (code === null) return error;
  if (code === 'ENOENT') return new Failure('ETCD_GONE', { version, path }, { cause: error });
  if (code === 'EMFILE' || code === 'ENFILE') return fileFailure(error, path, 'open');
  const reason = { kind: 'said', detail: errorText(error) } as const;
  return new Failure('ETCD_UNUSABLE', { path, reason }, { cause: error });
}
