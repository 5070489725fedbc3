import { errorText, Failure } from '../failure';
import { texts } from '../texts';

/**
 * Explains in a sentence or two why the app could not start, and what to do. The text goes to a terminal or a native
 * dialog, because no window exists yet.
 */
export function startupErrorText(error: unknown): string {
  const say = texts.start;
  if (!(error instanceof Failure)) return say.failed(errorText(error));
  const { code, data } = error.value;
  if (code === 'DATA_FOLDER_LOCKED')
    return data.host === 'background' ? texts.control.busy(data.pid, data.path) : say.locked(data);
  if (code === 'DATA_FOLDER_NEWER') return say.newer(data.path);
  if (code === 'DATA_FOLDER_NOT_YOURS') return say.notYours(data.path);
  if (code === 'NOT_PERMITTED') return say.notPermitted(data.action, data.path);
  if (code === 'DISK_FULL') return say.diskFull(data.path);
  if (code === 'DISK_READ_ONLY') return say.diskReadOnly(data.path);
  if (code === 'PATH_TAKEN') return say.otherKind(data.path);
  if (code === 'TOO_MANY_FILES') return say.tooManyFiles(data.path);
  if (code === 'FILE_UNUSABLE')
    return data.code === 'ENOENT' ? say.leadsNowhere(data.path) : say.systemSays(data.path, data.detail);
  return say.failed(error.message);
}
