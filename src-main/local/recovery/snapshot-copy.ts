import type { Stats } from 'node:fs';
import { stat, writeFile } from 'node:fs/promises';
import { dirname } from 'node:path';
import { Failure, isFailure } from '../../base/failure';
import { withFileFailures } from '../../base/files/file-failure';
import { freeBytes } from '../../base/files/free-space';
import { openRegular } from '../../base/files/regular-file';
import { PRIVATE_FILE } from '../../base/files/modes';
import { erase } from '../data/folders';

/** A file, and its fingerprint at the time it was checked. */
interface SeenFile {
  readonly file: string;
  readonly fingerprint: string;
}

/** Changes when the file is replaced, or written other than through a memory mapping. Empty when the file cannot be found. */
export async function fingerprintOf(file: string): Promise<string> {
  const found = await stat(file).catch(() => null);
  return found ? fingerprintIn(found) : '';
}

/**
 * Runs `use` on a private copy of a snapshot at `copy`, and deletes the copy afterwards. Another user may be able to swap the file
 * itself between its check and its restore. Failures about the copy's contents name the original. Throws SNAPSHOT_CHANGED unless the
 * fingerprint matches before and after copying, DISK_FULL without room for the copy and its restore, and as `fileFailure`.
 */
export async function withCopy<T>(
  seen: SeenFile,
  copy: string,
  signal: AbortSignal,
  use: () => Promise<T>,
): Promise<T> {
  await erase(copy);
  try {
    await copyTo(copy, seen, signal);
    return await use();
  } catch (error) {
    throw isFailure(error) ? naming(seen.file, copy, error) : error;
  } finally {
    await erase(copy);
  }
}

/** Stops at the file's original size, even if it keeps growing. */
async function copyTo(copy: string, { file, fingerprint }: SeenFile, signal: AbortSignal): Promise<void> {
  const source = await withFileFailures(file, 'read', () => openRegular(file, 'read'));
  const unchanged = async () => {
    const stats = await source.stat();
    if (fingerprintIn(stats) !== fingerprint) throw new Failure('SNAPSHOT_CHANGED', { path: file });
    return stats;
  };
  try {
    const { size } = await unchanged();
    if ((await freeBytes(dirname(copy))) < 2 * size) throw new Failure('DISK_FULL', { path: dirname(copy) });
    const parts = source.createReadStream({ end: size, autoClose: false, highWaterMark: 2 ** 20 });
    await withFileFailures(copy, 'write', () =>
      writeFile(copy, parts, { flag: 'wx', mode: PRIVATE_FILE, signal }),
    );
    await unchanged();
  } finally {
    await source.close();
  }
}

function naming(file: string, copy: string, failure: Failure): Failure {
  const { value } = failure;
  const isOfContents = value.code === 'SNAPSHOT_UNUSABLE' || value.code === 'SNAPSHOT_OF_OTHER_VERSION';
  if (!isOfContents || value.data.path !== copy) return failure;
  return new Failure(value.code, { ...value.data, path: file }, { cause: failure.cause });
}

/** The file's owner can set its modification time back, but not its change time. */
function fingerprintIn({ ino, size, mtimeMs, ctimeMs }: Stats): string {
  return `${ino} ${size} ${mtimeMs} ${ctimeMs}`;
}
