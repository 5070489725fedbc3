import { BEFORE_RESET, type Checkpoint, type Reset } from '@shared/contract/checkpoints';
import type { Cluster } from '@shared/contract/local';
import { isRunning } from '@shared/local/running';
import type { Backups } from '../backups/backups';
import type { SaveOptions } from '../backups/save-snapshot';
import { Failure } from '../base/failure';
import { withFileFailures } from '../base/files/file-failure';
import { renamePath } from '../base/files/rename';
import type { LocalClusters } from '../local/local-clusters';
import { CheckpointFolder } from './checkpoint-folder';

export interface CheckpointsNeeds {
  readonly clusters: Pick<
    LocalClusters,
    'state' | 'lookAtSnapshot' | 'resetTo' | 'keptFolders' | 'deleteKept'
  >;
  readonly backups: Pick<Backups, 'saveSnapshot'>;
}

/** Holds the replaced state until the reset is done, because the reset may be to `BEFORE_RESET` itself. It is not listed. */
const REPLACED = '.replaced';
/** A cluster that hangs must not hold up its reset. Milliseconds. */
const SAVES_WITHIN_MS = 60_000;

/** Saves and restores the checkpoints of local clusters. See the contract for each method. */
export class Checkpoints {
  readonly #resetting = new Set<string>();

  constructor(private readonly needs: CheckpointsNeeds) {}

  list(id: string): Promise<Checkpoint[]> {
    return this.#folder(id).list();
  }

  async save(
    id: string,
    name: string,
    options: Pick<SaveOptions, 'existing' | 'signal'>,
  ): Promise<Checkpoint> {
    const folder = this.#folder(id);
    this.#refuseDuringReset(id);
    const known = await folder.find(name);
    if (known && options.existing !== 'replace') throw new Failure('CHECKPOINT_EXISTS', { name: known.name });
    await folder.create();
    await this.needs.backups.saveSnapshot(
      { kind: 'local', cluster: id },
      folder.pathOf(known?.name ?? name),
      options,
    );
    return folder.get(name);
  }

  async remove(id: string, name: string): Promise<void> {
    const folder = this.#folder(id);
    await folder.delete((await folder.get(name)).name);
  }

  async reset(id: string, name: string): Promise<Reset> {
    const folder = this.#folder(id);
    this.#refuseDuringReset(id);
    this.#resetting.add(id);
    try {
      return await this.#restore(id, folder.pathOf((await folder.get(name)).name));
    } finally {
      await folder.delete(REPLACED).finally(() => this.#resetting.delete(id));
    }
  }

  async #restore(id: string, file: string): Promise<Reset> {
    const { clusters } = this.needs;
    const folder = this.#folder(id);
    const { raises } = await clusters.lookAtSnapshot(id, file);
    const canUndo = await this.#saveReplaced(id, folder.pathOf(REPLACED));
    const keptBefore = new Set((await clusters.keptFolders(id)).map(({ path }) => path));
    await clusters.resetTo(id, file);
    if (canUndo) {
      const undo = folder.pathOf(BEFORE_RESET);
      await withFileFailures(undo, 'write', () => renamePath(folder.pathOf(REPLACED), undo));
      // A restore keeps over 100 MiB for each node, so a reset before each test would soon fill the disk.
      for (const kept of await clusters.keptFolders(id))
        if (!keptBefore.has(kept.path)) await clusters.deleteKept(id, kept.node, kept.folder);
    }
    return { canUndo, isRaised: raises };
  }

  /** Whether it saved a state that a quorum has confirmed. */
  async #saveReplaced(id: string, path: string): Promise<boolean> {
    if (!isRunning(this.#cluster(id))) return false;
    const options = { existing: 'replace', signal: AbortSignal.timeout(SAVES_WITHIN_MS) } as const;
    const saved = await this.needs.backups
      .saveSnapshot({ kind: 'local', cluster: id }, path, options)
      .catch(() => null);
    return saved?.isCurrent ?? false;
  }

  #refuseDuringReset(id: string): void {
    if (this.#resetting.has(id))
      throw new Failure('BUSY', { name: this.#cluster(id).name, action: 'starting' });
  }

  #folder(id: string): CheckpointFolder {
    return new CheckpointFolder(this.#cluster(id).folder);
  }

  #cluster(id: string): Cluster {
    const found = this.needs.clusters.state.value.clusters.find((each) => each.id === id);
    if (!found) throw new Failure('NOT_FOUND', { what: 'cluster', name: id });
    return found;
  }
}
