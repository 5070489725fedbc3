import { randomUUID } from 'node:crypto';
import { appendFile, mkdir, open, rm } from 'node:fs/promises';
import { join } from 'node:path';
import { FILE_PIECE } from '@shared/contract/sources';
import { Failure } from '../base/failure';
import { withFileFailures } from '../base/files/file-failure';
import { PRIVATE_FILE, PRIVATE_FOLDER } from '../base/files/modes';
import { assertFolderIsOurs } from '../base/files/own-folder';

/** How many uploads are kept, and how many exports that nobody has fetched. The oldest goes first. */
const MAX_KEPT = 8;

/** A private folder of files on their way from or to a window. It is emptied when the engine starts and ends. */
export class Transfers {
  /** The paths of uploads by themselves, and those of exports by their job. */
  readonly #uploads = new Map<string, string>();
  readonly #downloads = new Map<string, string>();

  constructor(private readonly folder: string) {}

  /** A path in the folder where nothing is yet. */
  async newPath(): Promise<string> {
    assertFolderIsOurs(this.folder);
    await withFileFailures(this.folder, 'write', () =>
      mkdir(this.folder, { recursive: true, mode: PRIVATE_FOLDER }),
    );
    return join(this.folder, randomUUID());
  }

  /** See `upload` of the contract. Returns the file's path. */
  async upload(begun: string | null, bytes: Uint8Array): Promise<string> {
    const path = begun === null ? await this.newPath() : pathIn(this.#uploads, begun);
    await keep(this.#uploads, path, path);
    await withFileFailures(path, 'write', () => appendFile(path, bytes, { mode: PRIVATE_FILE }));
    return path;
  }

  /** Keeps the file of a job for `download`. */
  offer(job: string, path: string): Promise<void> {
    return keep(this.#downloads, job, path);
  }

  /** See `download` of the contract. */
  async download(job: string, offset: number): Promise<Uint8Array> {
    const path = pathIn(this.#downloads, job);
    const { buffer, bytesRead } = await withFileFailures(path, 'read', async () => {
      const handle = await open(path);
      return handle.read(Buffer.alloc(FILE_PIECE), 0, FILE_PIECE, offset).finally(() => handle.close());
    });
    if (bytesRead === 0) await forget(this.#downloads, job);
    return buffer.subarray(0, bytesRead);
  }

  /** What cannot be removed stays until the next try. */
  async clear(): Promise<void> {
    await rm(this.folder, { recursive: true, force: true }).catch(() => undefined);
  }
}

function pathIn(files: ReadonlyMap<string, string>, name: string): string {
  const path = files.get(name);
  if (path === undefined) throw new Failure('KEY_FILE_GONE', {});
  return path;
}

async function keep(files: Map<string, string>, name: string, path: string): Promise<void> {
  files.set(name, path);
  for (const old of [...files.keys()].slice(0, -MAX_KEPT)) await forget(files, old);
}

async function forget(files: Map<string, string>, name: string): Promise<void> {
  const path = files.get(name);
  files.delete(name);
  if (path !== undefined) await rm(path, { force: true });
}
