import { lstat, realpath, stat } from 'node:fs/promises';
import { dirname } from 'node:path';

/** The permission bits of a folder in which other users create files: sticky, or writable by everyone. */
const SHARED = 0o1002;

/**
 * Whether a file, folder or link belongs to somebody other than this user or root, who can do anything anyway. False when
 * it is missing, and on Windows.
 */
export async function isOfAnotherUser(path: string): Promise<boolean> {
  const owner = (await lstat(path).catch(() => null))?.uid ?? 0;
  return owner !== 0 && owner !== process.getuid?.();
}

/**
 * Whether another user has put a program, or a folder above it, into a shared folder such as /tmp. Follows links. What belongs
 * to the owner of the shared folder does not count. Costs a `stat` for each part of the path.
 */
export async function isPlanted(program: string): Promise<boolean> {
  for (const start of new Set([program, await realpath(program).catch(() => program)]))
    for (let path = start; dirname(path) !== path; path = dirname(path)) if (await isGuest(path)) return true;
  return false;
}

async function isGuest(path: string): Promise<boolean> {
  const folder = await stat(dirname(path)).catch(() => null);
  if (!folder || !(folder.mode & SHARED) || !(await isOfAnotherUser(path))) return false;
  return (await lstat(path).catch(() => null))?.uid !== folder.uid;
}
