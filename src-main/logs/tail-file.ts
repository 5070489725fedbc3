import type { FileHandle } from 'node:fs/promises';
import { stat } from 'node:fs/promises';
import { systemErrorCode } from '../base/failure';
import { openRegular } from '../base/files/regular-file';

/**
 * Bytes read at a time. etcd's lines of that many take a few milliseconds to parse and keep; its reader takes shorter ones
 * in slices.
 */
const CHUNK = 32 * 1024;
/** Bytes read at a time when lines are only counted. */
const COUNTED_CHUNK = 64 * 1024;

/** Receives what a `TailFile` reads. */
interface TailReader {
  /** More of the file. The buffer is reused once this has resolved. */
  bytes(chunk: Buffer): Promise<void>;
  /** The file ended here: it was truncated, or another file took its name. */
  cutOff(): void;
}

/**
 * Reads what is appended to a file, starting `startBytes` before its end. Follows the name, not the file: after a
 * rotation it reads the rest of the old file first, then the new one from its start. Until there is a new one it
 * stays with the old file, even a deleted one, because its writer does too. It reads a truncated file from its start.
 * It cannot notice a truncation if the file has since grown beyond the last position read.
 */
export class TailFile {
  readonly #path: string;
  readonly #startBytes: number;
  readonly #buffer = Buffer.allocUnsafe(CHUNK);
  #handle: FileHandle | null = null;
  #position = 0;
  #first = true;
  /** Bytes skipped at the start of the first file. */
  skippedBytes = 0;

  constructor(path: string, startBytes: number) {
    this.#path = path;
    this.#startBytes = startBytes;
  }

  /**
   * Reads to the current end of the file. Takes one read when the file only grew. A missing file is not an error.
   * Errors: the system's, such as EACCES.
   */
  async read(reader: TailReader, ended: () => boolean): Promise<void> {
    await this.#drain(reader, ended);
    while (!ended() && (await this.#follow(reader))) await this.#drain(reader, ended);
  }

  async close(): Promise<void> {
    const handle = this.#handle;
    this.#handle = null;
    await handle?.close();
  }

  async #drain(reader: TailReader, ended: () => boolean): Promise<void> {
    while (this.#handle && !ended()) {
      const { bytesRead } = await this.#handle.read(this.#buffer, 0, CHUNK, this.#position);
      if (bytesRead === 0) return;
      this.#position += bytesRead;
      await reader.bytes(this.#buffer.subarray(0, bytesRead));
    }
  }

  /** Called at the end of the open file. Returns whether the name now leads to another file, which is then open. */
  async #follow(reader: TailReader): Promise<boolean> {
    const now = await statOrNull(this.#path);
    if (this.#handle) {
      const own = await this.#handle.stat();
      if (now?.ino === own.ino && now.dev === own.dev) {
        if (own.size >= this.#position) return own.size > this.#position;
        this.#position = 0;
        reader.cutOff();
        return true;
      }
      // Check once more: the file may have grown between the last read and the rename.
      if (own.size > this.#position) return true;
      if (!now) return false;
      await this.close();
      reader.cutOff();
    }
    if (!now) {
      this.#first = false;
      return false;
    }
    this.#handle = await openOrNull(this.#path);
    this.#position = 0;
    if (this.#first && this.#handle) await this.#skipToTail(this.#handle);
    this.#first = false;
    return this.#handle !== null;
  }

  /** Moves to the first line that begins within the last `startBytes`. */
  async #skipToTail(handle: FileHandle): Promise<void> {
    const { size } = await handle.stat();
    if (size <= this.#startBytes) return;
    this.#position = size - this.#startBytes;
    for (;;) {
      const { bytesRead } = await handle.read(this.#buffer, 0, CHUNK, this.#position - 1);
      const newline = this.#buffer.subarray(0, bytesRead).indexOf(10);
      this.#position += newline >= 0 ? newline : Math.max(bytesRead - 1, 0);
      if (newline >= 0 || bytesRead <= 1) break;
    }
    this.skippedBytes = this.#position;
  }
}

/** Counts the lines in the first `bytes` of a file, in slices: about 1 s for 2 GB in the system's cache. */
export async function countLines(path: string, bytes: number, ended: () => boolean): Promise<number> {
  const handle = await openOrNull(path);
  if (!handle) return 0;
  const buffer = Buffer.allocUnsafe(COUNTED_CHUNK);
  let lines = 0;
  try {
    for (let at = 0; at < bytes && !ended();) {
      const { bytesRead } = await handle.read(buffer, 0, Math.min(COUNTED_CHUNK, bytes - at), at);
      if (bytesRead === 0) break;
      at += bytesRead;
      const chunk = buffer.subarray(0, bytesRead);
      for (let i = chunk.indexOf(10); i >= 0; i = chunk.indexOf(10, i + 1)) lines++;
    }
  } finally {
    await handle.close();
  }
  return lines;
}

async function statOrNull(path: string) {
  try {
    return await stat(path);
  } catch (error) {
    if (isMissing(error)) return null;
    throw error;
  }
}

async function openOrNull(path: string): Promise<FileHandle | null> {
  try {
    return await openRegular(path, 'read');
  } catch (error) {
    if (isMissing(error)) return null;
    throw error;
  }
}

function isMissing(error: unknown): boolean {
  const code = systemErrorCode(error);
  return code === 'ENOENT' || code === 'ENOTDIR';
}
