import { lstatSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { isUnused, missingData, missingOpenData } from '../data/missing-data';

/**
 * Whether the data of a running process is still where it was. A process goes on with deleted files, and all that it
 * writes is lost when it ends. etcd replaces files in there, but never the folder `member`, and never leaves its log or database missing.
 */
export class DataPresence {
  readonly #folder: string;
  #first: number | null;
  #hasServed: boolean;

  /** `inode` is that of an earlier app, which saw the same process serve. */
  constructor(dataFolder: string, inode: number | null = null) {
    this.#folder = dataFolder;
    this.#first = inode;
    this.#hasServed = inode !== null;
  }

  /** The inode of the folder `member` that the process uses; null until it was seen. */
  get inode(): number | null {
    return this.#first;
  }

  /** Looks now; about 0.1 ms. A process that `hasServed` has made its files; one that starts may not have them yet. */
  isGone(hasServed: boolean): boolean {
    this.#hasServed ||= hasServed;
    if (this.#hasServed && missingOpenData(this.#folder) !== null) return true;
    let now: number | null;
    try {
      now = statSync(join(this.#folder, 'member'), { throwIfNoEntry: false })?.ino ?? null;
    } catch {
      // What may not be looked at is not gone.
      return false;
    }
    if (now === null) return this.#first !== null;
    this.#first ??= now;
    return now !== this.#first;
  }
}

/**
 * Whether a data folder or its log was deleted. An empty folder or a dead link does not count, because its disk may not be mounted.
 * Nor does a folder that cannot be read.
 */
export function isDeleted(dataFolder: string): boolean {
  try {
    if (lstatSync(dataFolder, { throwIfNoEntry: false }) === undefined) return true;
    return !isUnused(dataFolder) && missingData(dataFolder) !== null;
  } catch {
    return false;
  }
}
