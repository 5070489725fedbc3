import type { FileAction } from '@shared/contract/base/reasons';
import { errorText, Failure, systemErrorCode } from '../failure';

const FULL: ReadonlySet<string> = new Set(['ENOSPC', 'EDQUOT', 'EFBIG']);
const REFUSED: ReadonlySet<string> = new Set(['EACCES', 'EPERM', 'EBUSY']);
/** A folder, pipe or device is where a file must be, a file is where a folder must be, or a link leads in a circle. */
const OF_ANOTHER_KIND: ReadonlySet<string> = new Set(['EISDIR', 'ENOTDIR', 'EEXIST', 'ENXIO', 'ELOOP']);
const TOO_MANY: ReadonlySet<string> = new Set(['EMFILE', 'ENFILE']);

/**
 * Maps an error of the file system to a failure: DISK_FULL, DISK_READ_ONLY, NOT_PERMITTED, PATH_TAKEN or TOO_MANY_FILES;
 * FILE_UNUSABLE with the system's own text for whatever else it says (EIO, ENAMETOOLONG, ENOENT). Returns any other error unchanged. Not
 * for errors of the network: a firewall refuses with EPERM, too.
 */
export function fileFailure(error: unknown, path: string, action: FileAction): unknown {
  const code = systemErrorCode(error);
  // Node refuses a NUL in a path before the system sees it.
  if (code === 'ERR_INVALID_ARG_VALUE' && path.includes('\0'))
    return new Failure('FILE_UNUSABLE', { path, code: 'EINVAL', detail: 'NUL' }, { cause: error });
  // Node's own errors and those of its libraries have an underscore: ERR_INVALID_ARG_VALUE, Z_DATA_ERROR.
  if (code === null || error instanceof Failure || !/^E[A-Z0-9]+$/.test(code)) return error;
  const options = { cause: error };
  if (FULL.has(code)) return new Failure('DISK_FULL', { path }, options);
  if (code === 'EROFS') return new Failure('DISK_READ_ONLY', { path }, options);
  if (REFUSED.has(code)) return new Failure('NOT_PERMITTED', { path, action }, options);
  const named = pathOf(error) ?? path;
  if (OF_ANOTHER_KIND.has(code)) return new Failure('PATH_TAKEN', { path: named }, options);
  if (TOO_MANY.has(code)) return new Failure('TOO_MANY_FILES', { path: named }, options);
  return new Failure('FILE_UNUSABLE', { path: named, code, detail: wordsOf(error) }, options);
}

/** Whether an error of the file system would be DISK_FULL. */
export function isDiskFull(error: unknown): boolean {
  return FULL.has(systemErrorCode(error) ?? '');
}

/** Runs a disk operation, and throws an error of the file system as `fileFailure` maps it. */
export async function withFileFailures<T>(
  path: string,
  action: FileAction,
  operation: () => Promise<T>,
): Promise<T> {
  try {
    return await operation();
  } catch (error) {
    throw fileFailure(error, path, action);
  }
}

/** The path that the error is about: the destination of a move, or else the path itself. */
function pathOf(error: unknown): string | null {
  if (!(error instanceof Error)) return null;
  if ('dest' in error && typeof error.dest === 'string') return error.dest;
  return 'path' in error && typeof error.path === 'string' ? error.path : null;
}

/** The system's message without the code, system call and path that Node adds. */
function wordsOf(error: unknown): string {
  const text = errorText(error);
  return /^E[A-Z0-9]+: ([^,]+)/.exec(text)?.[1] ?? text;
}
