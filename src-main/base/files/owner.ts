import { lstat } from 'node:fs/promises';

/**
 * Whether a file, folder or link belongs to somebody other than this user or root, who can do anything anyway. False when
 * it is missing, and on Windows.
 */
export async function isOfAnotherUser(path: string): Promise<boolean> {
  const owner = (await lstat(path).catch(() => null))?.uid ?? 0;
  return owner !== 0 && owner !== process.getuid?.();
}
