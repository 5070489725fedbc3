import type { Stats } from 'node:fs';
import { stat, statfs, writeFile } from 'node:fs/promises';
import { dirname } from 'node:path';
import { Failure, isFailure } from '../../base/failure';
import { onDisk } from '../../base/files/file-failure';
import { openRegular } from '../../base/files/regular-file';
import { PRIVATE_FILE } from '../../base/private';
import { erase } from '../data/folders';

/** Changes when the file is written or replaced. Empty when the file cannot be found. */
export async function fingerprintOf(file: string): Promise<string> {
  const found = await stat(file).catch(() => null);
  return found ? fingerprintIn(found) : '';
}

/**
 * Runs `use` on a private copy of a snapshot at `copy`, and deletes the copy afterwards. Another user may be able to swap the file
 * itself between its check and its restore. Failures about the copy's contents name `file`. Throws SNAPSHOT_CHANGED unless the file
 * still has `fingerprint` once it is copied, DISK_FULL without room for the copy and its restore, and as `fileFailure`.
 */
export async function withCopy<T>(
  { file, fingerprint }: { file: string; fingerprint: string },
  copy: string,
  signal: AbortSignal,
  use: () => Promise<T>,
): Promise<T> {
  await erase(copy);
  try {
    if ((await copyTo(copy, file, signal)) !== fingerprint)
      throw new Failure('SNAPSHOT_CHANGED', { path: file });
    return await use();
  } catch (error) {
    throw isFailure(error) ? naming(file, copy, error) : error;
  } finally {
    await erase(copy);
  }
}

/** Returns the fingerprint of what it copied. It stops at the size that the file had, even if the file keeps growing. */
async function copyTo(copy: string, file: string, signal: AbortSignal): Promise<string> {
  const source = await onDisk(file, 'read', () => openRegular(file, 'read'));
  try {
    const { size } = await source.stat();
    const disk = await statfs(dirname(copy)).catch(() => null);
    if (disk && disk.bavail * disk.bsize < 2 * size) throw new Failure('DISK_FULL', { path: dirname(copy) });
    const parts = source.createReadStream({ end: size, autoClose: false, highWaterMark: 2 ** 20 });
    await onDisk(copy, 'write', () => writeFile(copy, parts, { flag: 'wx', mode: PRIVATE_FILE, signal }));
    return fingerprintIn(await source.stat());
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

function fingerprintIn({ ino, size, mtimeMs }: Stats): string {
  return `${ino} ${size} ${mtimeMs}`;
}
