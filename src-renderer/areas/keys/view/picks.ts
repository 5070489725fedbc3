import type { Picked } from '@shared/contract/picked';

/** A key, or a folder with all that is in it. */
export interface Entry {
  readonly path: Uint8Array;
  readonly isFolder: boolean;
}

/** What is picked (true) or taken out again (false), by path. Each character of a path is one byte. */
type Marks = ReadonlyMap<string, boolean>;

const nameOf = (path: Uint8Array) => String.fromCharCode(...path);
const pathOf = (name: string) => Uint8Array.from(name, (byte) => byte.charCodeAt(0));

/** A selection must fit in one message to the engine, see `MAX_MESSAGE_BYTES`. */
export const MAX_PICKS = { entries: 50_000, bytes: 3 * 2 ** 20 };

/**
 * Keys that a user picked. It names keys and folders, so it stays right when rows move, and a folder costs the same whatever it
 * holds. For each key, the nearest entry decides. Immutable.
 */
export class Picks {
  readonly #keys: Marks;
  readonly #folders: Marks;

  /** `search`: the ID of the search among whose hits they were picked; null for the tree. */
  constructor(
    readonly search: string | null,
    keys: Marks = new Map(),
    folders: Marks = new Map(),
  ) {
    this.#keys = keys;
    this.#folders = folders;
  }

  /** Its entries, not its keys. */
  get size(): number {
    return this.#keys.size + this.#folders.size;
  }

  get isEmpty(): boolean {
    return this.size === 0;
  }

  get isTooLarge(): boolean {
    const names = [...this.#keys.keys(), ...this.#folders.keys()];
    const bytes = names.reduce((sum, name) => sum + name.length, 0);
    return names.length > MAX_PICKS.entries || bytes > MAX_PICKS.bytes;
  }

  /** Whether it starts from all keys, or from all hits. */
  get isAll(): boolean {
    return this.#folders.get('') === true;
  }

  /** As the engine takes it. */
  get listed(): Picked {
    const paths = (marks: Marks, wanted: boolean) =>
      [...marks].flatMap(([name, isPicked]) => (isPicked === wanted ? [pathOf(name)] : []));
    const those = (wanted: boolean) => ({
      keys: paths(this.#keys, wanted),
      folders: paths(this.#folders, wanted),
    });
    return { ...those(true), except: those(false) };
  }

  has({ path, isFolder }: Entry): boolean {
    const name = nameOf(path);
    return (isFolder ? undefined : this.#keys.get(name)) ?? nearest(this.#folders, name) ?? false;
  }

  /** With these entries picked or taken out, whatever was said of their contents before. */
  with(entries: readonly Entry[], isPicked: boolean): Picks {
    const named = (isFolder: boolean) =>
      entries.filter((entry) => entry.isFolder === isFolder).map(({ path }) => nameOf(path));
    const whole = new Map(named(true).map((name) => [name, isPicked]));
    const outside = (marks: Marks) =>
      new Map([...marks].filter(([name]) => nearest(whole, name) === undefined));
    const [keys, folders] = [outside(this.#keys), outside(this.#folders)];
    const mark = (marks: Map<string, boolean>, name: string) => {
      marks.delete(name);
      if ((nearest(folders, name) ?? false) !== isPicked) marks.set(name, isPicked);
    };
    for (const name of whole.keys()) mark(folders, name);
    for (const name of named(false)) mark(keys, name);
    return new Picks(this.search, keys, folders);
  }
}

/** The mark of the longest folder that a path begins with. */
function nearest(folders: Marks, name: string): boolean | undefined {
  if (folders.size === 0) return undefined;
  for (let end = name.length; end >= 0; end--) {
    const mark = folders.get(name.slice(0, end));
    if (mark !== undefined) return mark;
  }
  return undefined;
}
