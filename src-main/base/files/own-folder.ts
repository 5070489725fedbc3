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

  /** `claim` is the file in it that only this process made: where it is, the folder is ours. */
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

  /** Why nothing may be written in it any more: DATA_FOLDER_GONE; null while it is ours. Costs up to three calls of `stat`. */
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

  /** Another user's folder could have a link to the claim. */
  #hasClaim(): boolean {
    return look(this.#claim) !== null && look(this.path)?.uid === this.#first?.uid;
  }

  /** Inodes of some file systems change, so this alone does not tell that a folder is another one. */
  #isFirst(): boolean {
    const now = look(this.path);
    return now === undefined || (now !== null && now.ino === this.#first?.ino && now.dev === this.#first.dev);
  }
}

/** Those of this process: one for each data folder, as its lock is the process's, too. */
const own = new Set<OwnFolder>();

/**
 * Throws DATA_FOLDER_GONE for a file in a folder that was ours and is not any more: it was removed, renamed or replaced,
 * and whatever is there now belongs to someone else.
 */
export function refuseForeign(file: string): void {
  for (const folder of own) {
    const problem = folder.has(file) ? folder.problem : null;
    if (problem) throw problem;
  }
}

/** DATA_FOLDER_GONE when the folder that this process opened there is not in its place any more, else null. */
export function folderProblem(path: string): Failure<'DATA_FOLDER_GONE'> | null {
  return [...own].find((folder) => folder.path === path)?.problem ?? null;
}

/** null: there is nothing. undefined: it may not be looked at, and what may not be looked at is not gone. */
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
