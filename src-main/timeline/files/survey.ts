import { MAX_IMPORTED } from '@shared/contract/timeline';
import { LineCount, looksLikeEtcd } from '@shared/log-lines';
import { Failure } from '../../base/failure';
import { eachLogLine } from './log-text';
import { dateIn } from './plain-line';
import type { UploadedFile } from './upload';

const HALF_A_YEAR_MS = 181 * 86_400_000;

/**
 * Counts the lines of logs without parsing or keeping them, so that too many are refused early. Returns a time within
 * half a year of the logs, in milliseconds since 1970: logs without any date count as those of the last twelve months.
 * Throws as `eachLogLine`.
 */
export async function survey(files: readonly UploadedFile[], signal?: AbortSignal): Promise<number> {
  const count = new LineCount();
  const found = { bytes: 0, date: NaN };
  const check = () => {
    if (found.bytes > MAX_IMPORTED || count.isTooHigh)
      throw new Failure('IMPORT_REFUSED', { why: 'too-large' });
  };
  const countBytes = (bytes: number) => {
    found.bytes += bytes;
    check();
  };
  for (const file of files) {
    const has = { etcd: false, nul: false };
    const countLine = (text: string) => {
      count.add(text);
      has.etcd ||= looksLikeEtcd(text);
      has.nul ||= text.includes('\0');
      if (!found.date && looksLikeEtcd(text)) found.date = dateIn(text);
      check();
    };
    await eachLogLine(file, signal, countLine, countBytes);
    // A power failure leaves NULs in a log. Without any line of etcd, they mean UTF-16 that lacks its mark, or no text.
    if (has.nul && !has.etcd) throw new Failure('NOT_TEXT', { path: file.name });
  }
  return found.date || Date.now() - HALF_A_YEAR_MS;
}
