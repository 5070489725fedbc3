import { basename, dirname, join, resolve } from 'node:path';
import type { Backup } from '@shared/contract/backups';
import type { FailureValue } from '@shared/contract/base/failures';
import { errorText } from '../base/failure';
import { StoredFile } from '../base/files/stored-file';
import { type Live, LiveValue } from '../base/live';
import type { Log } from '../base/log';
import { isPresent } from './backup-file';
import { type BackupRecords, backupsFormat } from './records';

/** Backups whose files are gone stay listed, since their disk may come back. A script that rotates files must not fill the list. */
const MAX_MISSING = 200;

/** The backups and schedules of all connections, kept in `backups.json`. */
export class Catalogue {
  /** Where backups go unless the user names another place. */
  readonly folder: string;
  readonly #file: StoredFile<BackupRecords>;
  readonly #records: LiveValue<BackupRecords>;
  readonly #missing = new LiveValue<ReadonlySet<string>>(new Set());

  constructor(
    dataFolder: string,
    private readonly log: Log,
  ) {
    const path = join(dataFolder, 'backups.json');
    this.#file = new StoredFile({ path, format: backupsFormat, what: 'backups', log });
    this.folder = resolve(dataFolder, 'backups');
    const stored = this.#file.content ?? { backups: [], schedules: [], unfinished: [] };
    this.#records = new LiveValue(withPaths(stored, (name) => resolve(this.folder, name)));
  }

  get records(): Live<BackupRecords> {
    return this.#records;
  }

  /** The IDs of the backups whose files `check` did not find. */
  get missing(): Live<ReadonlySet<string>> {
    return this.#missing;
  }

  get problem(): FailureValue | null {
    return this.#file.problem?.value ?? null;
  }

  /** Makes a change that the user asked for. Throws as `StoredFile.write`, and then changes nothing. */
  change(parts: Partial<BackupRecords>): void {
    const records = { ...this.#records.value, ...parts };
    this.#write(records);
    this.#records.value = records;
  }

  /** Records what has happened anyway. Never fails: the next write makes up for one that did. */
  note(parts: Partial<BackupRecords>): void {
    this.#records.value = { ...this.#records.value, ...parts };
    try {
      this.#write(this.#records.value);
    } catch (error) {
      this.log.warn('the list of backups could not be written', { reason: errorText(error) });
    }
  }

  /** Lists a backup, in place of the one whose file it has replaced. */
  add(backup: Backup): void {
    const others = this.#records.value.backups.filter(({ path }) => path !== backup.path);
    const forgotten = new Set(others.filter(({ id }) => this.#missing.value.has(id)).slice(0, -MAX_MISSING));
    this.note({ backups: [...others.filter((each) => !forgotten.has(each)), backup] });
  }

  forget(id: string): void {
    this.note({ backups: this.#records.value.backups.filter((each) => each.id !== id) });
  }

  /** Finds out which files are missing. One at a time, so that a hung network drive blocks only one thread. */
  async check(): Promise<void> {
    const missing = new Set<string>();
    for (const backup of this.#records.value.backups) if (!(await isPresent(backup))) missing.add(backup.id);
    this.#missing.value = missing;
  }

  /** Files in the backups folder are stored by their names, so that they move with the data folder. */
  #write(records: BackupRecords): void {
    this.#file.write(withPaths(records, (path) => (dirname(path) === this.folder ? basename(path) : path)));
  }
}

function withPaths(records: BackupRecords, convert: (path: string) => string): BackupRecords {
  return {
    ...records,
    backups: records.backups.map((backup) => ({ ...backup, path: convert(backup.path) })),
  };
}
