import { lstatSync, readdirSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { isUnused, missingData, missingOpenData } from '../data/missing-data';

/** The inodes of the folder `member`, and of the latest file of the write-ahead log once the process has served. */
export interface Inodes {
  readonly member: number;
  readonly log?: { readonly name: string; readonly inode: number } | undefined;
}

/** How long a look holds that found the data in place. Milliseconds. */
const HOLDS_MS = 1500;

/**
 * Whether the data of a running process is still where it was. A process goes on with deleted files, and all that it
 * writes is lost when it ends. etcd replaces its database, but never the folder `member` or a file of its log, and never leaves its
 * log or database missing.
 */
export class DataPresence {
  readonly #folder: string;
  #inodes: Inodes | null;
  #hasServed: boolean;
  #foundAt = -Infinity;

  /** `inodes` are those of an earlier app, which saw the same process serve. */
  constructor(dataFolder: string, inodes: Inodes | null = null) {
    this.#folder = dataFolder;
    this.#inodes = inodes;
    this.#hasServed = inodes !== null;
  }

  /** What the process uses; null until it was seen. */
  get inodes(): Inodes | null {
    return this.#inodes;
  }

  /** Looks now; about 0.1 ms. A process that `hasServed` has made its files; one that starts may not have them yet. */
  isGone(hasServed: boolean): boolean {
    this.#hasServed ||= hasServed;
    if (this.#hasServed && missingOpenData(this.#folder) !== null) return true;
    try {
      return this.#isReplaced();
    } catch {
      // What may not be looked at is not gone.
      return false;
    }
  }

  /** As `isGone`, for those who ask many times a second: it does not look again soon after it has found all files. */
  seemsGone(hasServed: boolean): boolean {
    if (performance.now() - this.#foundAt < HOLDS_MS) return false;
    const isGone = this.isGone(hasServed);
    if (!isGone && this.#inodes?.log) this.#foundAt = performance.now();
    return isGone;
  }

  /** The process serves, so its log is there now. The app may close before the next look. */
  noteServing(): void {
    if (!this.#hasServed) this.isGone(true);
  }

  #isReplaced(): boolean {
    const [known, member] = [this.#inodes, this.#inodeOf()];
    if (member === undefined || (known && known.member !== member)) return known !== null;
    // etcd deletes old files of its log, so only another file under the same name counts. Unpacking a backup leaves that.
    const inode = known?.log && this.#inodeOf('wal', known.log.name);
    if (inode !== undefined && inode !== known?.log?.inode) return true;
    this.#inodes = { member, log: this.#hasServed ? this.#latestLog() : undefined };
    return false;
  }

  #latestLog(): Inodes['log'] {
    const names = readdirSync(join(this.#folder, 'member', 'wal')).filter((each) => each.endsWith('.wal'));
    const name = names.sort().at(-1) ?? '';
    const inode = this.#inodeOf('wal', name);
    return inode === undefined ? undefined : { name, inode };
  }

  #inodeOf(...inMember: string[]): number | undefined {
    return statSync(join(this.#folder, 'member', ...inMember), { throwIfNoEntry: false })?.ino;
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
