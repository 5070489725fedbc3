import { statfs } from 'node:fs/promises';

/** The bytes that the user can still write into a folder. Infinity when the folder is gone, or a network drive reports no size. */
export async function freeBytes(folder: string): Promise<number> {
  const disk = await statfs(folder).catch(() => null);
  return disk && disk.blocks > 0 ? disk.bavail * disk.bsize : Infinity;
}
