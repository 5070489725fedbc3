import { lstat, readlink, stat } from 'node:fs/promises';
import { dirname, isAbsolute, join, sep } from 'node:path';

/** The permission bits of a folder in which other users create files: sticky, or writable by everyone. */
const SHARED = 0o1002;
/** Linux follows no more than this many in one path. */
const MAX_LINKS = 40;

/**
 * Whether a file, folder or link belongs to somebody other than this user or root, who can do anything anyway. False when
 * it is missing, and on Windows.
 */
export async function isOfAnotherUser(path: string): Promise<boolean> {
  return isForeign((await lstat(path).catch(() => null))?.uid ?? 0);
}

/**
 * Whether a program's absolute path passes through an entry that another user owns in a shared folder such as /tmp.
 * Entries of that folder's owner are trusted. Also true when a part of the path is missing, since it cannot be checked.
 * False on Windows.
 */
export async function isUntrustedPath(program: string): Promise<boolean> {
  return process.getuid !== undefined && hasUntrustedPart(program.split(sep)).catch(() => true);
}

async function hasUntrustedPart(parts: string[]): Promise<boolean> {
  let folder: string = sep;
  let links = 0;
  for (let part = parts.shift(); part !== undefined; part = parts.shift()) {
    const path = join(folder, part);
    const [entry, parent] = await Promise.all([lstat(path), stat(dirname(path))]);
    if (parent.mode & SHARED && isForeign(entry.uid) && entry.uid !== parent.uid) return true;
    if (entry.isSymbolicLink()) {
      if (++links > MAX_LINKS) return true;
      const target = await readlink(path);
      parts.unshift(...target.split(sep));
      if (isAbsolute(target)) folder = sep;
    } else folder = path;
  }
  return false;
}

function isForeign(owner: number): boolean {
  return owner !== 0 && owner !== process.getuid?.();
}
