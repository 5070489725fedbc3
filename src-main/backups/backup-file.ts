import { rm, stat } from 'node:fs/promises';
import { join } from 'node:path';
import type { Backup } from '@shared/contract/backups';
import { systemErrorCode } from '../base/failure';
import { fileFailure, withFileFailures } from '../base/files/file-failure';
import { openRegular } from '../base/files/regular-file';
import { HASH_BYTES } from './verified-blocks';

/** Whether a file of the backup's size has its name. Costs one `stat`. */
export async function isPresent({ path, bytes }: Backup): Promise<boolean> {
  return (await stat(path).catch(() => null))?.size === bytes;
}

/** Whether the file of that name is still this backup, by its size and the hash at its end. Throws as `fileFailure`. */
export async function isSameFile({ path, bytes, sha256 }: Backup): Promise<boolean> {
  try {
    const handle = await openRegular(path, 'read');
    try {
      if ((await handle.stat()).size !== bytes) return false;
      const { buffer } = await handle.read(Buffer.alloc(HASH_BYTES), 0, HASH_BYTES, bytes - HASH_BYTES);
      return buffer.toString('hex') === sha256;
    } finally {
      await handle.close();
    }
  } catch (error) {
    if (['ENOENT', 'ENOTDIR', 'EISDIR'].includes(systemErrorCode(error) ?? '')) return false;
    throw fileFailure(error, path, 'read');
  }
}

/** Deletes a backup's file, but no other file that has taken its name. Returns whether it did. Throws as `fileFailure`. */
export async function deleteFile(backup: Backup): Promise<boolean> {
  const { path } = backup;
  if (!(await isSameFile(backup))) return false;
  await withFileFailures(path, 'delete', () => rm(path, { force: true }));
  return true;
}

/** A path in `folder` that no file has and that is not `taken`. */
export async function freePath(
  folder: string,
  name: string,
  taken: () => readonly string[],
): Promise<string> {
  const stem = name.replace(/\.db$/, '');
  for (let nth = 1; ; nth++) {
    const path = join(folder, nth === 1 ? name : `${stem}-${nth}.db`);
    if (!(await stat(path).catch(() => null)) && !taken().includes(path)) return path;
  }
}
