import { mkdir, readdir, rm, stat } from 'node:fs/promises';
import { join } from 'node:path';
import { type Checkpoint, checkpointName } from '@shared/contract/checkpoints';
import * as v from 'valibot';
import { Failure } from '../base/failure';
import { withFileFailures } from '../base/files/file-failure';
import { PRIVATE_FOLDER } from '../base/files/modes';

const EXTENSION = '.db';

/** A cluster's checkpoints: a snapshot file `NAME.db` for each, and nothing else to keep in step. */
export class CheckpointFolder {
  readonly #path: string;

  constructor(clusterFolder: string) {
    this.#path = join(clusterFolder, 'checkpoints');
  }

  /** The file of a checkpoint. */
  pathOf(name: string): string {
    return join(this.#path, `${name}${EXTENSION}`);
  }

  /** Makes the folder, but not the cluster's own: the user may have moved that. */
  async create(): Promise<void> {
    if (await stat(this.#path).catch(() => null)) return;
    await withFileFailures(this.#path, 'create', () => mkdir(this.#path, { mode: PRIVATE_FOLDER }));
  }

  /** The newest first. */
  async list(): Promise<Checkpoint[]> {
    const found: Checkpoint[] = [];
    for (const file of await readdir(this.#path).catch(() => [])) {
      const name = file.slice(0, -EXTENSION.length);
      if (!file.endsWith(EXTENSION) || !v.is(checkpointName, name)) continue;
      const stats = await stat(this.pathOf(name)).catch(() => null);
      if (stats) found.push({ name, savedAt: stats.mtime.toISOString(), bytes: stats.size });
    }
    return found.sort((one, other) => other.savedAt.localeCompare(one.savedAt));
  }

  /** The checkpoint with that name in any case. */
  async find(name: string): Promise<Checkpoint | undefined> {
    return (await this.list()).find((each) => each.name.toLowerCase() === name.toLowerCase());
  }

  /** As `find`. Throws CHECKPOINT_NOT_FOUND. */
  async get(name: string): Promise<Checkpoint> {
    const found = await this.find(name);
    if (!found) throw new Failure('CHECKPOINT_NOT_FOUND', { name });
    return found;
  }

  async delete(name: string): Promise<void> {
    const path = this.pathOf(name);
    await withFileFailures(path, 'delete', () => rm(path, { force: true }));
  }
}
