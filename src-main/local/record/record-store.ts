import type { Dirent } from 'node:fs';
import { mkdir, readdir, readlink, realpath, rm, rmdir, stat } from 'node:fs/promises';
import { basename, dirname, join } from 'node:path';
import type { RecordProblem } from '@shared/contract/local';
import { errorText, systemErrorCode } from '../../base/failure';
import { writeAtomically } from '../../base/files/atomic-file';
import { asideOf } from '../../base/files/stored-file';
import { assertFolderIsOurs } from '../../base/files/own-folder';
import { openRegular, readRegular } from '../../base/files/regular-file';
import { PRIVATE_FILE, PRIVATE_FOLDER } from '../../base/files/modes';
import { refuseGoneCluster } from '../data/folders';
import { CLUSTER_ID, type ClusterRecord, recordFormat } from './record';
import { fileFailure, withFileFailures } from '../../base/files/file-failure';
import { renamePath } from '../../base/files/rename';

const FILE = 'cluster.json';
/** What is written before it takes the place of the record. */
const UNFINISHED = `${FILE}.new`;
/**
 * A cluster's folder is renamed with this prefix before its contents are deleted, so that an interrupted deletion
 * is finished later.
 */
const DELETED = '.deleted-';

/** A record that cannot be used; everything in its folder stays as it is. */
export interface UnreadableRecord {
  readonly folder: string;
  readonly problem: RecordProblem;
  /** Whether its text says that its nodes keep running when the app closes. */
  readonly keepRunning: boolean;
  /** The name of its cluster, if its text still has one. */
  readonly name?: string;
  /** The ports of its nodes that its text still has. */
  readonly ports?: readonly number[];
}

export interface ReadRecords {
  readonly records: readonly ClusterRecord[];
  readonly unreadable: readonly UnreadableRecord[];
}

/** The records of all clusters, one folder each. */
export class RecordStore {
  /** The clusters that have had a folder, each with the text of its record as it was first read or last written. */
  readonly #known = new Map<string, string | null>();

  private constructor(readonly folder: string) {}

  /** Opens the store, creating the folder if needed. Throws DISK_FULL, NOT_PERMITTED or PATH_TAKEN. */
  static async open(folder: string): Promise<RecordStore> {
    try {
      await mkdir(folder, { recursive: true, mode: PRIVATE_FOLDER });
      return new RecordStore(await realpath(folder));
    } catch (error) {
      throw fileFailure(error, folder, 'create');
    }
  }

  folderOf(id: string): string {
    return join(this.folder, id);
  }

  /**
   * Reads every record, and finishes interrupted deletions. Leaves unreadable records as they are. Throws as `fileFailure`
   * when the folder itself cannot be read.
   */
  async readAll(): Promise<ReadRecords> {
    const records: ClusterRecord[] = [];
    const unreadable: UnreadableRecord[] = [];
    const entries = await withFileFailures(this.folder, 'read', () =>
      readdir(this.folder, { withFileTypes: true }),
    );
    for (const entry of entries) {
      const folder = join(this.folder, entry.name);
      if (entry.name.startsWith(DELETED) && CLUSTER_ID.test(entry.name.slice(DELETED.length)))
        await erase(folder);
      if (entry.name.startsWith('.')) continue;
      const read = entry.isSymbolicLink() ? await readLinked(folder) : await readOwn(entry, folder);
      if (read === null) continue;
      if ('record' in read) {
        records.push(read.record);
        if (!this.#known.has(read.record.id)) this.#known.set(read.record.id, read.text);
      } else unreadable.push({ folder, ...read });
    }
    records.sort((a, b) => a.createdAt.localeCompare(b.createdAt));
    return { records, unreadable };
  }

  /**
   * Writes a record so that a crash at any moment leaves the old or the new one. Creates the folder only for a new cluster.
   * A record that somebody else has edited meanwhile is first copied to `cluster.edited-DATE.json`.
   * Throws CLUSTER_FOLDER_GONE, DISK_FULL, NOT_PERMITTED, PATH_TAKEN.
   */
  async write(record: ClusterRecord): Promise<void> {
    const folder = this.folderOf(record.id);
    const file = join(folder, FILE);
    const temporary = join(folder, UNFINISHED);
    try {
      assertFolderIsOurs(file);
      if (this.#known.has(record.id)) refuseGoneCluster(folder);
      else await mkdir(folder, { recursive: true, mode: PRIVATE_FOLDER });
      const known = this.#known.get(record.id) ?? null;
      const found = await readRegular(file).catch(() => known);
      if (found !== null && found !== known) writeAtomically(asideOf({ path: file }, 'edited'), found);
      this.#known.set(record.id, found);
      const text = recordFormat.text(record);
      const handle = await openRegular(temporary, 'replace', PRIVATE_FILE);
      try {
        await handle.writeFile(text);
        await handle.sync();
      } finally {
        await handle.close();
      }
      await renamePath(temporary, file);
      this.#known.set(record.id, text);
    } catch (error) {
      throw fileFailure(error, file, 'write');
    }
  }

  /**
   * Deletes a cluster's folder with everything in it. The folder is either gone or untouched. Of a folder that is a link,
   * and of links in it, only the link is deleted: see `linkedFolders`.
   */
  async remove(id: string): Promise<void> {
    const folder = this.folderOf(id);
    const doomed = join(dirname(folder), `${DELETED}${basename(folder)}`);
    try {
      assertFolderIsOurs(folder);
      await renamePath(folder, doomed);
    } catch (error) {
      if (systemErrorCode(error) === 'ENOENT') return;
      throw fileFailure(error, folder, 'delete');
    }
    await erase(doomed);
  }
}

type ReadRecord =
  { readonly record: ClusterRecord; readonly text: string } | Omit<UnreadableRecord, 'folder'>;

/** Reads the record of a folder in the store; null when it is not that of a cluster. */
async function readOwn(entry: Dirent, folder: string): Promise<ReadRecord | null> {
  if (!entry.isDirectory() || (await removeUnmade(folder))) return null;
  return readRecord(folder);
}

/**
 * Reads the record behind a link: users move a cluster to another disk and link it back. That disk may not be there
 * today, so a link that leads nowhere is a cluster, too. A link to a file is none.
 */
async function readLinked(folder: string): Promise<ReadRecord | null> {
  try {
    return (await stat(folder)).isDirectory() ? await readRecord(folder) : null;
  } catch (error) {
    const target = await readlink(folder).catch(() => '');
    return { problem: { kind: 'link', target, detail: errorText(error) }, keepRunning: false };
  }
}

/**
 * A creation that was interrupted before the record was in place leaves a folder that is empty or has only the
 * unfinished record. No process ran yet, so nothing is lost with it. Returns whether the folder looked like that; one
 * with another name than an ID is the user's, and stays.
 */
async function removeUnmade(folder: string): Promise<boolean> {
  try {
    const names = await readdir(folder);
    if (names.length > 1 || (names.length === 1 && names[0] !== UNFINISHED)) return false;
    if (!CLUSTER_ID.test(basename(folder))) return true;
    await rm(join(folder, UNFINISHED), { force: true });
    await rmdir(folder);
    return true;
  } catch {
    return false;
  }
}

async function readRecord(folder: string): Promise<ReadRecord> {
  let text = '';
  try {
    text = await readRegular(join(folder, FILE));
  } catch (error) {
    const isMissing = systemErrorCode(error) === 'ENOENT';
    const problem: RecordProblem = isMissing
      ? { kind: 'missing' }
      : { kind: 'unread', detail: errorText(error) };
    return { problem, keepRunning: false };
  }
  const read = recordFormat.parse(text);
  if (read.kind === 'read' && read.content.id === basename(folder)) return { record: read.content, text };
  // Text that is no JSON may still have these lines.
  const keepRunning = /"keepRunning":\s*true\b/.test(text);
  return {
    problem: read.kind === 'read' ? { kind: 'other-cluster', cluster: read.content.id } : read,
    keepRunning,
    ...nameIn(text),
    ports: portsIn(text),
  };
}

/** The name of a cluster is written before those of its nodes. */
function nameIn(text: string): Pick<UnreadableRecord, 'name'> {
  const quoted = /"name":\s*("(?:[^"\\]|\\.){1,1000}")/.exec(text)?.[1];
  try {
    return quoted === undefined ? {} : { name: JSON.parse(quoted) as string };
  } catch {
    return {};
  }
}

/** The ports that `portsOf` would give. */
function portsIn(text: string): number[] {
  const found = text.match(/"(?:clientPort|peerPort|movedFrom)":\s*\d{1,5}\b/g) ?? [];
  return found.map((field) => Number(field.replace(/\D/g, '')));
}

/** If it cannot be erased now, the next start tries again; the cluster is gone either way. */
async function erase(folder: string): Promise<void> {
  await rm(folder, { recursive: true, force: true, maxRetries: 3 }).catch(() => undefined);
}
