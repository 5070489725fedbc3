import { renameSync } from 'node:fs';
import { rename } from 'node:fs/promises';
import { systemErrorCode } from '../failure';
import { pause } from '../live';

/** On Windows a virus scanner or the indexer opens what was just written, and a rename fails like this until it lets go. */
const DENIED: ReadonlySet<string> = new Set(['EPERM', 'EACCES', 'EBUSY']);
/** The pauses between attempts, 0.6 s in all. Milliseconds. */
const SHORT_PAUSES_MS = [10, 20, 40, 80, 150, 300];
/** A scan of etcd's programs takes seconds. */
const LONG_PAUSES_MS = [...SHORT_PAUSES_MS, ...Array.from({ length: 20 }, () => 500)];

/** Renames a file or folder. On Windows it tries again for 10 s while that is denied. Throws Node's system error. */
export async function renamePath(from: string, to: string): Promise<void> {
  for (const ms of LONG_PAUSES_MS) {
    try {
      await rename(from, to);
      return;
    } catch (error) {
      if (!mayPass(error)) throw error;
      await pause(ms);
    }
  }
  await rename(from, to);
}

/** As `renamePath`, for small files. It blocks the thread, so it gives up after 0.6 s. */
export function renamePathSync(from: string, to: string): void {
  for (const ms of SHORT_PAUSES_MS) {
    try {
      renameSync(from, to);
      return;
    } catch (error) {
      if (!mayPass(error)) throw error;
      Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, ms);
    }
  }
  renameSync(from, to);
}

function mayPass(error: unknown): boolean {
  return process.platform === 'win32' && DENIED.has(systemErrorCode(error) ?? '');
}
