import { randomBytes } from 'node:crypto';
import { type FileHandle, link, lstat, open, readdir, rm } from 'node:fs/promises';
import { basename, dirname, join } from 'node:path';
import { Failure } from '../failure';
import { withFileFailures } from './file-failure';
import { PRIVATE_FILE } from './modes';
import { renamePath } from './rename';

export interface PrivateFileOptions {
  /** What happens to a file of that name: it is replaced, which is the default, or it stays and the write fails with FILE_EXISTS. */
  readonly existing?: 'replace' | 'keep';
  /** Also heard after the last piece, while the disk catches up. */
  readonly signal?: AbortSignal;
}

/** What follows the name of a file until it is complete. */
const PARTIAL = /^\.[0-9a-f]{6}\.partial$/;

/**
 * Writes a file that only its owner can read, and returns its size in bytes. It has another name until `pieces` has ended
 * without an error, so a failure leaves a file that was there as it was. Fails as `refuseTaken` and `fileFailure`.
 */
export async function writePrivateFile(
  path: string,
  pieces: AsyncIterable<string | Uint8Array>,
  { existing = 'replace', signal }: PrivateFileOptions = {},
): Promise<number> {
  await refuseTaken(path, existing);
  const partial = `${path}.${randomBytes(3).toString('hex')}.partial`;
  const onDisk = <T>(operation: () => Promise<T>) => withFileFailures(path, 'write', operation);
  const handle = await onDisk(() => open(partial, 'wx', PRIVATE_FILE));
  try {
    let writing = Promise.resolve();
    for await (const piece of pieces) {
      await writing;
      // The next piece is made while this one is written. A failure is thrown at the next `await`.
      writing = onDisk(() => writeAll(handle, piece));
      writing.catch(() => undefined);
    }
    await writing;
    return await onDisk(async () => {
      const { size } = await handle.stat();
      // Without this, some file systems may keep the rename and lose the content.
      await handle.sync();
      await handle.close();
      signal?.throwIfAborted();
      await (existing === 'replace' ? renamePath(partial, path) : renameToFree(partial, path));
      return size;
    });
  } catch (error) {
    await handle.close();
    await rm(partial, { force: true });
    throw error;
  }
}

/** PATH_TAKEN for a folder, a link or a device, and FILE_EXISTS for a file that must be kept. */
export async function refuseTaken(path: string, existing: 'replace' | 'keep'): Promise<void> {
  const present = await lstat(path).catch(() => null);
  // A rename would replace even /dev/null.
  if (present && !present.isFile()) throw new Failure('PATH_TAKEN', { path });
  if (present && existing === 'keep') throw new Failure('FILE_EXISTS', { path });
}

/** Removes what a killed `writePrivateFile` left beside `path`. What cannot be removed stays. */
export async function removePartials(path: string): Promise<void> {
  const [folder, name] = [dirname(path), basename(path)];
  for (const entry of await readdir(folder).catch(() => [])) {
    if (entry.startsWith(name) && PARTIAL.test(entry.slice(name.length)))
      await rm(join(folder, entry), { force: true }).catch(() => undefined);
  }
}

/** `writeFile` would make a call of each 512 kB. */
async function writeAll(handle: FileHandle, piece: string | Uint8Array): Promise<void> {
  const bytes = typeof piece === 'string' ? Buffer.from(piece) : piece;
  for (let at = 0; at < bytes.length;) at += (await handle.write(bytes, at)).bytesWritten;
}

/** A hard link never replaces a file. Where the file system has no links, the name is checked just before the rename. */
async function renameToFree(from: string, to: string): Promise<void> {
  try {
    await link(from, to);
  } catch {
    await refuseTaken(to, 'keep');
    await renamePath(from, to);
  }
  await rm(from, { force: true });
}
