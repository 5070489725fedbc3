import { randomUUID } from 'node:crypto';
import { createReadStream } from 'node:fs';
import { appendFile, mkdir, rm } from 'node:fs/promises';
import { join } from 'node:path';
import { FILE_PIECE } from '@shared/contract/sources';
import { Failure } from '../base/failure';
import { withFileFailures } from '../base/files/file-failure';
import { PRIVATE_FILE, PRIVATE_FOLDER } from '../base/files/modes';
import { assertFolderIsOurs } from '../base/files/own-folder';

/** A new file drops the oldest ones while those that are kept have more than this. Bytes. */
const MAX_KEPT = 2 ** 30;

interface Kept {
  readonly path: string;
  size: number;
}

/** A private folder of files on their way from or to a window. It is emptied when the engine starts and ends. */
export class Transfers {
  /** Uploads by their path, and exports by their job; the oldest first. */
  readonly #files = new Map<string, Kept>();

  constructor(private readonly folder: string) {}

  /** A path in the folder where nothing is yet. */
  async newPath(): Promise<string> {
    assertFolderIsOurs(this.folder);
    await withFileFailures(this.folder, 'create', () =>
      mkdir(this.folder, { recursive: true, mode: PRIVATE_FOLDER }),
    );
    return join(this.folder, randomUUID());
  }

  /** See `upload` of the contract. Returns the file's path. */
  async upload(begun: string | null, bytes: Uint8Array): Promise<string> {
    const path = begun ?? (await this.newPath());
    if (begun === null) await this.keep(path, { path, size: 0 });
    const file = this.#find(path);
    await withFileFailures(file.path, 'write', () => appendFile(file.path, bytes, { mode: PRIVATE_FILE }));
    file.size += bytes.length;
    return path;
  }

  /** Bytes of an upload. TRANSFER_GONE. */
  sizeOf(path: string): number {
    return this.#find(path).size;
  }

  /** Reads all of an upload, in pieces, and deletes it. TRANSFER_GONE. */
  async take(path: string): Promise<Buffer[]> {
    const pieces = await piecesOf(this.#find(path).path, 0, Infinity);
    await this.#forget(path);
    return pieces;
  }

  /** Hands an upload over to the caller, who deletes it. Later files no longer drop it. TRANSFER_GONE. */
  release(path: string): void {
    this.#find(path);
    this.#files.delete(path);
  }

  /** Keeps a file of the folder under a name. */
  async keep(name: string, file: Kept): Promise<void> {
    let total = [...this.#files.values()].reduce((sum, { size }) => sum + size, 0);
    for (const [old, { size }] of this.#files) {
      if (total <= MAX_KEPT) break;
      total -= size;
      await this.#forget(old);
    }
    this.#files.set(name, file);
  }

  /** See `download` of the contract. */
  async download(job: string, offset: number): Promise<Uint8Array> {
    const piece = Buffer.concat(await piecesOf(this.#find(job).path, offset, offset + FILE_PIECE - 1));
    if (piece.length === 0) await this.#forget(job);
    return piece;
  }

  /** What cannot be removed stays until the next try. */
  async clear(): Promise<void> {
    await rm(this.folder, { recursive: true, force: true }).catch(() => undefined);
  }

  #find(name: string): Kept {
    const file = this.#files.get(name);
    if (!file) throw new Failure('TRANSFER_GONE', {});
    return file;
  }

  async #forget(name: string): Promise<void> {
    const file = this.#files.get(name);
    this.#files.delete(name);
    if (file) await rm(file.path, { force: true });
  }
}

/** The bytes from `start` up to and including `end`. */
function piecesOf(path: string, start: number, end: number): Promise<Buffer[]> {
  return withFileFailures(path, 'read', async () => {
    const stream: AsyncIterable<Buffer> = createReadStream(path, { start, end, highWaterMark: FILE_PIECE });
    const pieces = [];
    for await (const piece of stream) pieces.push(piece);
    return pieces;
  });
}
