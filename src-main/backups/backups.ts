import { randomUUID } from 'node:crypto';
import { mkdir } from 'node:fs/promises';
import { isDeepStrictEqual } from 'node:util';
import { backupName } from '@shared/backup-name';
import type { Backup, BackupTarget } from '@shared/contract/backups';
import { type ConnectionRef, presentOf } from '@shared/contract/base/connection-ref';
import { type Recorder, recorded } from '../base/etcdctl/recorder';
import { Failure } from '../base/failure';
import { withFileFailures } from '../base/files/file-failure';
import { PRIVATE_FOLDER } from '../base/files/modes';
import { assertFolderIsOurs } from '../base/files/own-folder';
import { removePartials } from '../base/files/private-file';
import type { Log } from '../base/log';
import type { Connections } from '../connections/connections';
import type { RemoteConnections } from '../connections/remotes';
import type { JobHandle, Jobs } from '../jobs/jobs';
import type { JobReport } from '../jobs/running-job';
import type { LocalClusters } from '../local/local-clusters';
import { deleteFile, freePath, isPresent, isSameFile } from './backup-file';
import { Catalogue } from './catalogue';
import { type SavedSnapshot, type SaveOptions, saveSnapshot } from './save-snapshot';
import { surplusOf } from './surplus';

export interface BackupsNeeds {
  readonly dataFolder: string;
  readonly connections: Pick<Connections, 'client'>;
  readonly clusters: Pick<LocalClusters, 'state'>;
  readonly remotes: Pick<RemoteConnections, 'state' | 'recordOf' | 'originOf'>;
  readonly jobs: Pick<Jobs, 'run'>;
  readonly commands: Recorder;
  readonly log: Log;
}

/** A backup that a schedule takes. `keep` is asked when it is verified, since the user may change the schedule meanwhile. */
interface ScheduleTarget {
  readonly kind: 'schedule';
  readonly folder: string | null;
  readonly keep: () => number | null;
}

/** Saves verified snapshots of connections, and keeps the list of them. */
export class Backups {
  readonly catalogue: Catalogue;
  readonly #cleaned: Promise<unknown>;

  constructor(private readonly needs: BackupsNeeds) {
    this.catalogue = new Catalogue(needs.dataFolder, needs.log);
    const { unfinished } = this.catalogue.records.value;
    this.#cleaned = Promise.all(
      unfinished.map((path) => removePartials(path).then(() => this.#finish(path))),
    );
  }

  /** Saves a verified snapshot without listing it: see `saveSnapshot`. The next start removes what a kill leaves. */
  async saveSnapshot(connection: ConnectionRef, path: string, options: SaveOptions): Promise<SavedSnapshot> {
    const { connections, commands } = this.needs;
    const present = presentOf(connection);
    const command = { words: ['snapshot', 'save'], args: [path] };
    this.catalogue.note({ unfinished: [...this.catalogue.records.value.unfinished, path] });
    try {
      await this.#cleaned;
      return await recorded(commands, { connection: present, area: 'members', command }, () =>
        saveSnapshot(connections.client(present), path, options),
      );
    } finally {
      this.#finish(path);
    }
  }

  /** Starts the job that saves a backup and lists it. NOT_FOUND. */
  start(connection: ConnectionRef, target: BackupTarget | ScheduleTarget): JobHandle<'backUp'> {
    const owner = this.#ownerOf(connection);
    return this.needs.jobs.run({
      kind: 'backUp',
      about: { name: owner.name },
      connection: presentOf(connection),
      work: async (report) => {
        const saved = await this.saveSnapshot(connection, await this.#pathFor(owner.name, target), {
          ...report,
          existing: target.kind === 'path' ? target.existing : 'keep',
          began: ({ endpoint, isCurrent }) =>
            report.step(isCurrent ? 'saving' : 'savingUnconfirmed', { endpoint }),
        });
        report.step('verified', {});
        const origin = target.kind === 'schedule' ? 'schedule' : 'user';
        const backup: Backup = { id: randomUUID(), ...owner, ...saved, origin };
        this.catalogue.add(backup);
        if (target.kind === 'schedule') await this.#prune(backup, target.keep(), report);
        const { id, path, bytes, sha256, endpoint, isCurrent } = backup;
        return { backup: id, path, bytes, sha256, endpoint, state: isCurrent ? 'current' : 'unconfirmed' };
      },
    });
  }

  /** The newest backup of a connection whose file is still there; null when there is none. NOT_FOUND. */
  async latest(connection: ConnectionRef): Promise<Backup | null> {
    const owner = this.#ownerOf(connection);
    for (const backup of this.catalogue.records.value.backups.toReversed()) {
      const isSame = isDeepStrictEqual(backup.connection, owner.connection);
      if (isSame && (owner.connection || backup.name === owner.name) && (await isPresent(backup)))
        return backup;
    }
    return null;
  }

  /** A backup whose file is still the one that was verified. BACKUP_GONE. */
  async find(id: string): Promise<Backup> {
    const backup = this.#listed(id);
    if (backup && (await isSameFile(backup))) return backup;
    await this.catalogue.check();
    throw new Failure('BACKUP_GONE', {});
  }

  /** See `remove` of the contract. Returns whether a file was deleted. */
  async remove(id: string): Promise<boolean> {
    const backup = this.#listed(id);
    const wasDeleted = backup !== undefined && (await deleteFile(backup));
    this.catalogue.forget(id);
    return wasDeleted;
  }

  #listed(id: string): Backup | undefined {
    return this.catalogue.records.value.backups.find((each) => each.id === id);
  }

  #finish(path: string): void {
    const { unfinished } = this.catalogue.records.value;
    this.catalogue.note({ unfinished: unfinished.toSpliced(unfinished.indexOf(path), 1) });
  }

  /** A command's connection counts as the saved one that it was opened like. */
  #ownerOf(connection: ConnectionRef): Pick<Backup, 'connection' | 'name'> {
    const { clusters, remotes } = this.needs;
    if (connection.kind === 'local') {
      const cluster = clusters.state.value.clusters.find(({ id }) => id === connection.cluster);
      if (!cluster) throw new Failure('NOT_FOUND', { what: 'cluster', name: connection.cluster });
      return { connection: presentOf(connection), name: cluster.name };
    }
    const record = remotes.recordOf(connection.id);
    if (!record) throw new Failure('NOT_FOUND', { what: 'connection', name: connection.id });
    const id = remotes.originOf(connection.id);
    const isSaved = remotes.state.value.connections.some((each) => each.id === id);
    return { connection: isSaved ? { kind: 'remote', id } : null, name: record.name };
  }

  /** A folder that the user named is not created: its disk may be unmounted. */
  async #pathFor(name: string, target: BackupTarget | ScheduleTarget): Promise<string> {
    if (target.kind === 'path') return target.path;
    const folder = (target.kind === 'schedule' ? target.folder : null) ?? (await this.#ownFolder());
    return freePath(folder, backupName(name, new Date()), () => this.catalogue.records.value.unfinished);
  }

  async #ownFolder(): Promise<string> {
    const { folder } = this.catalogue;
    assertFolderIsOurs(folder);
    await withFileFailures(folder, 'create', () => mkdir(folder, { recursive: true, mode: PRIVATE_FOLDER }));
    return folder;
  }

  async #prune(newest: Backup, keep: number | null, report: JobReport<'backUp'>): Promise<void> {
    await this.catalogue.check();
    if (keep === null) return;
    const { records, missing } = this.catalogue;
    const present = records.value.backups.filter(({ id }) => !missing.value.has(id));
    for (const { id, path } of surplusOf(present, newest, keep)) {
      await this.remove(id).then(
        (wasDeleted) => wasDeleted && report.step('deleted', { path }),
        () => report.step('notDeleted', { path }),
      );
    }
  }
}
