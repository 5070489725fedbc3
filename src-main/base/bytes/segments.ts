import { MAX_PATH } from '@shared/contract/keys';
import { containsDelimiter, endingOf } from '@shared/delimiters';

/**
 * Folders deeper than this are not split; the rest of the key becomes its label. Otherwise a key of slashes only
 * would be as many folders as it has bytes.
 */
export const MAX_DEPTH = 250;

/** No folder's path is longer, in bytes, so that every folder can be opened, and a key in it shows some of its own label. */
export const MAX_FOLDER = MAX_PATH / 2;

/**
 * Splits keys at delimiters, from the left. Each delimiter ends a folder; the rest after the last one is the
 * key's own label. `//a` is in the folder `//` in the folder `/`. Without a delimiter there are no folders.
 */
export class Segments {
  readonly #delimiters: readonly Uint8Array[];
  /** 1 for each byte that a delimiter begins with. */
  readonly #begins = new Uint8Array(256);

  /** Of `|` and `||` only `|` counts: where a folder ends must not depend on the bytes after its path. */
  constructor(delimiters: readonly Uint8Array[]) {
    const some = delimiters.filter(({ length }) => length > 0);
    this.#delimiters = some.filter((one) => !some.some((other) => containsDelimiter(one, other)));
    for (const [first = 0] of this.#delimiters) this.#begins[first] = 1;
  }

  /** How many folders the key is in, including one that is the key itself (it ends with a delimiter). */
  depth(key: Uint8Array): number {
    let depth = 0;
    for (let end = this.#next(key, 0); end > 0 && depth < MAX_DEPTH; end = this.#next(key, end)) depth++;
    return depth;
  }

  /** Where the path of its folder at that depth ends (1 is the topmost), including the delimiter; 0 for none. */
  folderEnd(key: Uint8Array, depth: number): number {
    if (depth > MAX_DEPTH) return 0;
    let end = 0;
    for (let at = 0; at < depth; at++) {
      end = this.#next(key, end);
      if (end === 0) return 0;
    }
    return end;
  }

  /** The paths of all its folders, topmost first. */
  folders(key: Uint8Array): Uint8Array[] {
    const paths: Uint8Array[] = [];
    for (let end = this.#next(key, 0); end > 0 && paths.length < MAX_DEPTH; end = this.#next(key, end))
      paths.push(key.slice(0, end));
    return paths;
  }

  /** Whether these bytes are a folder's path, that is, the split ends a folder exactly at their end. */
  isFolder(path: Uint8Array): boolean {
    return path.length > 0 && this.folderEnd(path, this.depth(path)) === path.length;
  }

  /** Where the last name of a folder's path ends, before its delimiter. */
  nameEnd(path: Uint8Array): number {
    return path.length - (endingOf(path, this.#delimiters)?.length ?? 0);
  }

  /** Where the first delimiter within `[from, to)` begins; -1 for none. */
  find(bytes: Uint8Array, from: number, to: number): number {
    const begins = this.#begins;
    for (let at = from; at < to; at++)
      if (begins[bytes[at] ?? 0] === 1 && this.widthAt(bytes, at, to) > 0) return at;
    return -1;
  }

  /** The length of the delimiter that begins at `at` and ends by `to`; 0 for none. */
  widthAt(bytes: Uint8Array, at: number, to: number): number {
    for (const delimiter of this.#delimiters) {
      let same = 0;
      while (same < delimiter.length && at + same < to && bytes[at + same] === delimiter[same]) same++;
      if (same === delimiter.length) return same;
    }
    return 0;
  }

  /** Where the next delimiter at or after `from` ends; 0 when there is none that could end a folder. */
  #next(key: Uint8Array, from: number): number {
    const to = Math.min(key.length, MAX_FOLDER);
    const at = this.find(key, from, to);
    return at < 0 ? 0 : at + this.widthAt(key, at, to);
  }
}
