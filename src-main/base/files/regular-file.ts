import type { Stats } from 'node:fs';
import { closeSync, constants, fstatSync, openSync, readSync, unlinkSync } from 'node:fs';
import type { FileHandle } from 'node:fs/promises';
import { open, unlink } from 'node:fs/promises';
import { getSystemErrorMap } from 'node:util';
import { systemErrorCode } from '../failure';
import { assertFolderIsOurs } from './own-folder';

/*
 * These functions open regular files only. Opening a named pipe can block for ever and reading a device may never end,
 * so both are refused like a folder.
 */

const { O_APPEND, O_CREAT, O_EXCL, O_NONBLOCK, O_RDONLY, O_WRONLY } = constants;

/** Regular files ignore O_NONBLOCK. Windows does not have it, which adds nothing here. */
const flags = {
  read: O_RDONLY | O_NONBLOCK,
  append: O_WRONLY | O_APPEND | O_CREAT | O_NONBLOCK,
  replace: O_WRONLY | O_CREAT | O_EXCL | O_NONBLOCK,
};

/**
 * How a file is opened; `append` and `replace` create it when it is missing. `replace` always makes a new file: a file,
 * link or pipe of that name is removed, and what a link leads to stays as it is.
 */
type Use = keyof typeof flags;

/**
 * Opens a regular file, or a link to one; the caller closes it. Never waits for another process. Throws the system's
 * error, and EISDIR for anything but a regular file (ENXIO for a socket, or for a pipe to append to; EEXIST for a
 * folder to replace). Throws DATA_FOLDER_GONE instead of writing: see `assertFolderIsOurs`.
 */
export function openRegularSync(path: string, use: Use, mode?: number): number {
  if (use !== 'read') assertFolderIsOurs(path);
  if (use === 'replace') {
    try {
      unlinkSync(path);
    } catch (error) {
      leaveToOpening(error);
    }
  }
  const descriptor = openSync(path, flags[use], mode);
  try {
    refuseOthers(fstatSync(descriptor), path);
    return descriptor;
  } catch (error) {
    closeSync(descriptor);
    throw error;
  }
}

/** `openRegularSync` without blocking the event loop. */
export async function openRegular(path: string, use: Use, mode?: number): Promise<FileHandle> {
  if (use !== 'read') assertFolderIsOurs(path);
  if (use === 'replace') await unlink(path).catch(leaveToOpening);
  const handle = await open(path, flags[use], mode);
  try {
    refuseOthers(await handle.stat(), path);
    return handle;
  } catch (error) {
    await handle.close();
    throw error;
  }
}

/**
 * The default size limit for reading a whole file. The app's own files have a few kB; reading 300 MB took 9 s. Bytes.
 */
const MAX_BYTES = 16 * 1024 * 1024;

/**
 * The bytes of a regular file. Throws as `openRegularSync` does, and EFBIG for a file of more than `maxBytes`. It counts
 * what it reads, because a file in /proc can report a size of 0 and have gigabytes.
 */
export function readBytesSync(path: string, maxBytes = MAX_BYTES): Buffer {
  const descriptor = openRegularSync(path, 'read');
  try {
    const content = new BoundedContent(path, maxBytes);
    while (content.take(readSync(descriptor, content.piece)));
    return content.bytes();
  } finally {
    closeSync(descriptor);
  }
}

/** `readBytesSync` without blocking the event loop. */
export async function readBytes(path: string, maxBytes = MAX_BYTES): Promise<Buffer> {
  const handle = await openRegular(path, 'read');
  try {
    const content = new BoundedContent(path, maxBytes);
    while (content.take((await handle.read(content.piece)).bytesRead));
    return content.bytes();
  } finally {
    await handle.close();
  }
}

/** The text of a file that Quorate wrote. For a user's file, see `textOfFile`. Throws as `readBytesSync`. */
export function readRegularSync(path: string, maxBytes = MAX_BYTES): string {
  return readBytesSync(path, maxBytes).toString();
}

/** `readRegularSync` without blocking the event loop. */
export async function readRegular(path: string, maxBytes = MAX_BYTES): Promise<string> {
  return (await readBytes(path, maxBytes)).toString();
}

/** Collects a file that is read into `piece`, one read after the other. */
class BoundedContent {
  readonly piece = Buffer.allocUnsafe(2 ** 16);
  readonly #pieces: Buffer[] = [];
  #bytes = 0;

  constructor(
    private readonly path: string,
    private readonly maxBytes: number,
  ) {}

  /** Returns whether the file may have more. Throws EFBIG. */
  take(bytesRead: number): boolean {
    this.#bytes += bytesRead;
    if (this.#bytes > this.maxBytes) throw systemError('EFBIG', this.path);
    this.#pieces.push(Buffer.from(this.piece.subarray(0, bytesRead)));
    return bytesRead > 0;
  }

  bytes(): Buffer {
    return Buffer.concat(this.#pieces);
  }
}

/**
 * Ignores the errors for a folder, which differ between systems. The `open` that follows fails with EEXIST on all of
 * them.
 */
function leaveToOpening(error: unknown): void {
  if (!['ENOENT', 'EISDIR', 'EPERM'].includes(systemErrorCode(error) ?? '')) throw error;
}

function refuseOthers(stats: Stats, path: string): void {
  if (!stats.isFile()) throw systemError('EISDIR', path);
}

/** An error in the shape of those of Node's file system, with the system's own text. */
function systemError(code: 'EISDIR' | 'EFBIG', path: string): Error {
  const said = [...getSystemErrorMap().values()].find(([name]) => name === code)?.[1] ?? '';
  return Object.assign(new Error(`${code}: ${said}, open '${path}'`), { code, path, syscall: 'open' });
}
