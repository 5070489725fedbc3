import { existsSync, readdirSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { systemErrorCode } from '../../base/failure';
import { erase } from './folders';
import { databaseOf } from './stored-versions';
import { isBlank } from './wal';

/**
 * The outermost folder of a node's data that is not there, down to the write-ahead log; null when the log is there. The
 * log is what makes a member: without it etcd starts an empty one, and with it etcd builds a lost `snap/db` again or
 * says that it cannot. A log without any entry counts as missing. Takes about 0.1 ms. What cannot be read counts as
 * there: etcd says what is wrong with it.
 */
export function missingData(dataFolder: string): string | null {
  const member = join(dataFolder, 'member');
  const log = join(member, 'wal');
  try {
    return readdirSync(log).some((name) => name.endsWith('.wal')) && !isBlank(log) ? null : log;
  } catch (error) {
    if (systemErrorCode(error) !== 'ENOENT') return null;
    return [dataFolder, member, log].find((folder) => !existsSync(folder)) ?? null;
  }
}

/** As `missingData`, for a process that runs: it may hold the only copy of a deleted database, so that counts, too. */
export function missingOpenData(dataFolder: string): string | null {
  const database = databaseOf(dataFolder);
  try {
    return missingData(dataFolder) ?? (statSync(database, { throwIfNoEntry: false }) ? null : database);
  } catch {
    return null;
  }
}

/** Deletes a log without any entry, so that etcd begins as at its first start. No process may have the folder open. */
export async function eraseBlankLog(dataFolder: string): Promise<void> {
  const log = join(dataFolder, 'member', 'wal');
  if (isBlank(log)) await erase(log);
}

/** Whether a data folder holds nothing of a member. */
export function isUnused(dataFolder: string): boolean {
  return !existsSync(join(dataFolder, 'member'));
}
