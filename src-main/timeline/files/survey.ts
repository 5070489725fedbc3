import { MAX_IMPORTED } from '@shared/contract/timeline';
import { Failure } from '../../base/failure';
import { looksLikeEtcd } from './foreign-line';
import { eachLogLine } from './log-text';
import { dateIn } from './plain-line';
import type { UploadedFile } from './upload';

/** etcd's lines in one import, at most: all of them are in memory meanwhile. */
export const MAX_LINES = 300_000;
/** Lines of other programs, at most. They are not kept, but each can take 10 µs. */
const MAX_OTHER_LINES = 1_000_000;
const HALF_A_YEAR_MS = 181 * 86_400_000;

/**
 * Counts the lines of logs without parsing or keeping them, so that too many are refused early. Returns a time within
 * half a year of the logs, in milliseconds since 1970: logs without any date count as those of the last twelve months.
 * Throws as `eachLogLine`.
 */
export async function survey(files: readonly UploadedFile[], signal?: AbortSignal): Promise<number> {
  const found = { bytes: 0, lines: 0, others: 0, date: NaN };
  const check = () => {
    if (found.bytes > MAX_IMPORTED || found.lines > MAX_LINES || found.others > MAX_OTHER_LINES)
      throw new Failure('IMPORT_REFUSED', { why: 'too-large' });
  };
  const countLine = (text: string) => {
    if (looksLikeEtcd(text)) {
      found.lines++;
      found.date ||= dateIn(text);
    } else if (text.trim() !== '') found.others++;
    check();
  };
  const countBytes = (bytes: number) => {
    found.bytes += bytes;
    check();
  };
  for (const file of files) await eachLogLine(file, signal, countLine, countBytes);
  return found.date || Date.now() - HALF_A_YEAR_MS;
}
