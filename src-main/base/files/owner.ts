import { lstat, readlink, stat } from 'node:fs/promises';
import { dirname, isAbsolute, join, sep } from 'node:path';

/** The permission bits of a folder in which other users create files: sticky, or writable by everyone. */
const SHARED = 0o1002;
/** Linux follows no more than this many in one path. */
const MOST_LINKS = 40;

/**
 * Whether a file, folder or link belongs to somebody other than this user or root, who can do anything anyway. False when
 * it is missing, and on Windows.
 */
export async function isOfAnotherUser(path: string): Promise<boolean> {
  const owner = (await lstat(path).catch(() => null))?.uid ?? 0;
  return owner !== 0 && owner !== process.getuid?.();
}

/**
 * Whether the absolute path of a program leads through a file, folder or link that another user has put into a shared folder such
 * as /tmp. What belongs to the owner of the shared folder does not count. False on Windows.
 */
export async function isPlanted(program: string): Promise<boolean> {
  if (!process.getuid) return false;
  const parts = program.split(sep);
  let [folder, links]: [string, number] = [sep, 0];
  for (let part = parts.shift(); part !== undefined && links <= MOST_LINKS; part = parts.shift()) {
    const path = join(folder, part);
    if (await isGuest(path)) return true;
    const target = await readlink(path).catch(() => null);
    if (target === null) folder = path;
    else {
      links++;
      parts.unshift(...target.split(sep));
      if (isAbsolute(target)) folder = sep;
    }
  }
  return false;
}

async function isGuest(path: string): Promise<boolean> {
  const folder = await stat(dirname(path)).catch(() => null);
  if (!folder || !(folder.mode & SHARED) || !(await isOfAnotherUser(path))) return false;
  return (await lstat(path).catch(() => null))?.uid !== folder.uid;
}
