import { realpathSync, type Stats, statSync } from 'node:fs';
import { isAbsolute, relative } from 'node:path';
import { Failure, systemErrorCode } from '../failure';
import type { Disposable } from '../lifecycle';

/** A folder that this process has claimed for itself. */
export class OwnFolder implements Disposable {
  readonly #claim: string;
  readonly #real: string;
  readonly #first: Stats | null;
  #taken = false;

  /** `claim` is this process's lock file. The folder is ours as long as it contains that file. */
  constructor(
    readonly path: string,
    claim: string,
  ) {
    this.#claim = claim;
    this.#real = realpathSync(path);
    this.#first = look(path) ?? null;
    own.add(this);
  }

  /** Whether the claim was removed, although the folder is still the one that was opened. */
  get lacksClaim(): boolean {
    return !this.#taken && look(this.#claim) === null && this.#isFirst();
  }

  /** Another process has claimed the folder meanwhile. */
  take(): void {
    this.#taken = true;
  }

  /** DATA_FOLDER_GONE when the folder was removed or replaced, else null. Costs up to three calls of `stat`. */
  get problem(): Failure<'DATA_FOLDER_GONE'> | null {
    const isOurs = !this.#taken && (this.#isFirst() || this.#hasClaim());
    return isOurs ? null : new Failure('DATA_FOLDER_GONE', { path: this.path });
  }

  /** Whether `file` is in it, by its name. */
  has(file: string): boolean {
    return isIn(file, this.path) || isIn(file, this.#real);
  }

  dispose(): void {
    own.delete(this);
  }

  /** Also compares the owner, because another user's folder could contain a link to the lock file. */
  #hasClaim(): boolean {
    return look(this.#claim) !== null && look(this.path)?.uid === this.#first?.uid;
  }

  /**
   * Whether the folder still has its first inode. False alone proves nothing, because some file systems change inodes.
   */
  #isFirst(): boolean {
    const now = look(this.path);
    return now === undefined || (now !== null && now.ino === this.#first?.ino && now.dev === this.#first.dev);
  }
}

/** The data folders that this process has locked. */
const own = new Set<OwnFolder>();

/**
 * Throws DATA_FOLDER_GONE for a file in a folder that was ours and is not any more: it was removed, renamed or replaced,
 * and whatever is there now belongs to someone else.
 */
export function assertFolderIsOurs(file: string): void {
  for (const folder of own) {
    const problem = folder.has(file) ? folder.problem : null;
    if (problem) throw problem;
  }
}

/** DATA_FOLDER_GONE when the folder that this process opened there is not in its place any more, else null. */
export function folderProblem(path: string): Failure<'DATA_FOLDER_GONE'> | null {
  return [...own].find((folder) => folder.path === path)?.problem ?? null;
}

/** Null when the path does not exist. Undefined when it cannot be checked, which does not count as missing. */
function look(path: string): Stats | null | undefined {
  try {
    return statSync(path, { throwIfNoEntry: false }) ?? null;
  } catch (error) {
    return ['ENOTDIR', 'ELOOP'].includes(systemErrorCode(error) ?? '') ? null : undefined;
  }
}

function isIn(file: string, folder: string): boolean {
  const path = relative(folder, file);
  return !path.startsWith('..') && !isAbsolute(path);
}
