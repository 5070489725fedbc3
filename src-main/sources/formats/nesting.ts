import type { FormatOptions } from '@shared/contract/key-formats';
import { asBuffer } from '../../base/bytes/buffer';
import type { Entry } from '../../base/bytes/entry';
import { DEFAULT_SEPARATOR } from './config-file';
import { cannotHold, utf8Of } from './write-text';

/** Deeper segments stay in one name. */
const MAX_LEVELS = 32;

/** Where a key stands in a nested document, after the key before it. */
export interface Place {
  /** How many folders of the key before it end here. */
  readonly closed: number;
  /** How many stay open. */
  readonly level: number;
  /** The folders that begin here. */
  readonly opened: readonly string[];
  readonly name: string;
  readonly value: string;
}

/**
 * Nests keys that come in byte order, holding only the path to the last one. Names are relative to the folder of `prefix`,
 * and joining them with the separator gives the key again:
 * - A name has either a value or children. Beside the key `a`, the key `a/b` keeps the name `a/b`.
 * - No folder's name is empty, so `/a/b` is `b` in `/a`.
 */
export class Nesting {
  readonly #separator: string;
  /** How many bytes of each key are left out. */
  readonly #cut: number;
  #folders: readonly string[] = [];
  /** The earlier keys with which the last one begins, and that one. */
  readonly #ancestors: string[] = [];

  constructor(prefix: Uint8Array, { separator = DEFAULT_SEPARATOR }: FormatOptions) {
    const last = asBuffer(prefix).lastIndexOf(separator);
    this.#separator = separator;
    this.#cut = last < 0 ? 0 : last + Buffer.byteLength(separator);
  }

  /** How many folders are open. */
  get level(): number {
    return this.#folders.length;
  }

  /** FORMAT_CANNOT_HOLD. */
  place(entry: Entry): Place {
    const [path, value] = [utf8Of(entry.key.subarray(this.#cut)), utf8Of(entry.value)];
    if (path === null) throw cannotHold(entry.key, 'keyNotText');
    if (path === '') throw cannotHold(entry.key, 'keyAndFolder');
    if (value === null) throw cannotHold(entry.key, 'valueNotText');
    while (!path.startsWith(this.#ancestors.at(-1) ?? '')) this.#ancestors.pop();
    const { folders, name } = this.#split(path);
    this.#ancestors.push(path);
    const before = this.#folders;
    let level = 0;
    while (level < folders.length && folders[level] === before[level]) level++;
    this.#folders = folders;
    return { closed: before.length - level, level, opened: folders.slice(level), name, value };
  }

  #split(path: string): { folders: string[]; name: string } {
    const separator = this.#separator;
    const keyLengths = new Set(this.#ancestors.map((ancestor) => ancestor.length));
    const folders: string[] = [];
    let start = 0;
    let end = path.indexOf(separator, 1);
    while (end >= 0 && folders.length < MAX_LEVELS) {
      if (!keyLengths.has(end)) {
        folders.push(path.slice(start, end));
        start = end + separator.length;
      }
      end = path.indexOf(separator, Math.max(start, end) + 1);
    }
    return { folders, name: path.slice(start) };
  }
}
