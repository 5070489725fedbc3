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

/** A part of a file. A list is written in one call, without joining it. */
type Piece = string | Uint8Array | readonly Uint8Array[];

/** The disk is told to catch up after so many bytes, so that little is left for it at the end. */
const FLUSH_BYTES = 16 * 2 ** 20;

/** What follows the name of a file until it is complete. */
const PARTIAL = /^\.[0-9a-f]{6}\.partial$/;

/**
 * Writes a file that only its owner can read, and returns its size in bytes. It has another name until `pieces` has ended
 * without an error, so a failure leaves a file that was there as it was. Fails as `refuseTaken` and `fileFailure`.
 */
export async function writePrivateFile(
  path: string,
  pieces: AsyncIterable<Piece>,
  { existing = 'replace', signal }: PrivateFileOptions = {},
): Promise<number> {
  await refuseTaken(path, existing);
  const partial = `${path}.${randomBytes(3).toString('hex')}.partial`;
  const onDisk = <T>(operation: () => Promise<T>) => withFileFailures(path, 'write', operation);
  const handle = await onDisk(() => open(partial, 'wx', PRIVATE_FILE));
  try {
    await writePieces(handle, pieces, onDisk);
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

/** The next piece is made while one is written, and while earlier ones are flushed. Their failures are thrown at a later `await`. */
async function writePieces(
  handle: FileHandle,
  pieces: AsyncIterable<Piece>,
  onDisk: <T>(operation: () => Promise<T>) => Promise<T>,
): Promise<void> {
  let [writing, flushing] = [Promise.resolve(0), Promise.resolve()];
  let [unflushed, isFlushing] = [0, false];
  for await (const piece of pieces) {
    unflushed += await writing;
    writing = onDisk(() => writeAll(handle, piece));
    writing.catch(() => undefined);
    if (unflushed < FLUSH_BYTES || isFlushing) continue;
    [unflushed, isFlushing] = [0, true];
    flushing = onDisk(() => handle.datasync()).then(() => void (isFlushing = false));
    flushing.catch(() => undefined);
  }
  await Promise.all([writing, flushing]);
}

/** Returns the piece's size. */
async function writeAll(handle: FileHandle, piece: Piece): Promise<number> {
  const parts = typeof piece === 'string' ? [Buffer.from(piece)] : [piece].flat();
  const size = parts.reduce((sum, { length }) => sum + length, 0);
  const { bytesWritten } = await handle.writev(parts);
  // A disk that fills up takes a part without an error. The next write reports it.
  if (bytesWritten < size) await handle.writeFile(Buffer.concat(parts).subarray(bytesWritten));
  return size;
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
