import { readSync, statSync, truncateSync, writeFileSync } from 'node:fs';
import { withFile } from '../../base/files/with-file';

/** A log larger than this is cut while its node runs: any web page can make etcd log a megabyte a request. Bytes. */
const CUT_BYTES = 64 * 1024 * 1024;
/** How much of its end is kept. Bytes. */
const KEPT_BYTES = 16 * 1024 * 1024;

/**
 * Empties a log that has grown too large during a run, and keeps its end in `<file>.1`. Renaming would not help, because the process
 * keeps the file open. Lines that it writes meanwhile are lost. Never fails.
 */
export function cutLargeLog(file: string): void {
  try {
    const { size } = statSync(file);
    if (size <= CUT_BYTES) return;
    const end = Buffer.alloc(KEPT_BYTES);
    withFile(file, 'read', (descriptor) => readSync(descriptor, end, 0, end.length, size - end.length));
    // Before the copy, which a full disk would refuse.
    truncateSync(file);
    withFile(`${file}.1`, 'replace', (descriptor) => writeFileSync(descriptor, end));
  } catch {
    // The next check tries again.
  }
}
