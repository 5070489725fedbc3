import { bytesEqual } from '@shared/bytes';
import type { TreeRow, TreeSummary } from '@shared/contract/keys';
import type { Disposable } from '../../base/lifecycle';
import { DisposableStore } from '../../base/lifecycle';
import { Listeners } from '../../base/listeners';
import type { ListSource } from '../../base/list';
import type { Live } from '../../base/live';
import { KeyIndex } from '../index/key-index';
import type { LiveKeys } from '../index/live-keys';
import { prefixOrdinals } from '../index/live-keys';
import { FolderChildren } from './folder-children';
import { Matches } from './matches';
import { caselessNeedle, exactNeedle } from '../../base/search/needle';
import { Branch } from './outline/branch';
import { Layout } from './outline/layout';
import { Outline } from './outline/outline';
import { rowAt } from './row';
import { Segments } from '../../base/bytes/segments';
import { type RowPosition, Shape } from './shape';
import { Slices } from '../../base/scheduling/slices';

/** Maximum folders that "expand all" opens below one folder. */
const EXPAND_LIMIT = 1000;
/**
 * Further changes are applied immediately, in their producer's time slice, because a long queue would block the event
 * loop.
 */
const MAX_MISSED = 256;

export interface TreeOptions {
  /** Each of one or several bytes; none for a flat list. */
  readonly delimiters: readonly Uint8Array[];
  /** Whether a folder that holds nothing but one folder shares its row with it. */
  readonly joinChains?: boolean;
  /** Whether list indices are in number order. */
  readonly byNumber?: boolean;
  /** Shows only keys that contain these bytes; all when empty. */
  readonly filter: Uint8Array;
  /** Whether the filter finds upper and lower case alike; see `caselessNeedle`. */
  readonly ignoreCase?: boolean;
  /** Paths of folders that are open at first. */
  readonly expanded: readonly Uint8Array[];
  /** Opens all folders except these, whatever `expanded` says; not for a tree with a filter. */
  readonly allExpandedBut?: readonly Uint8Array[] | null;
}

/** What "expand all" did below a folder. */
interface Expanded {
  /** How many folders stay closed. */
  readonly left: number;
  readonly opened: Uint8Array[];
}

/**
 * The visible rows of a key tree, updated live. Folders are computed in slices, during
 * which the tree grows; after that a change costs only what it touches. Only folders that were opened or closed
 * have objects. Does not own the keys.
 */
export class TreeView implements ListSource<TreeRow> {
  readonly dropped = 0;
  readonly summary: Live<TreeSummary>;
  readonly #source: LiveKeys;
  readonly #keys: LiveKeys;
  readonly #matches: Matches | null;
  readonly #segments: Segments;
  readonly #outline: Outline;
  readonly #byNumber: boolean;
  readonly #slices: Slices;
  readonly #store = new DisposableStore();
  readonly #listeners = new Listeners();
  /** Whether it covers all keys, except for changes that are applied at the next read. */
  #complete = false;
  #openByDefault: boolean;
  /** Folders that are not in the default state. */
  #folders = new KeyIndex();
  #shape: Shape | null = null;
  /** The state of the keys and the outline when the shape was made. */
  #shapedAt = '';
  #version = 0;

  constructor(
    source: LiveKeys,
    {
      delimiters,
      joinChains,
      byNumber = false,
      filter,
      ignoreCase,
      expanded,
      allExpandedBut = null,
    }: TreeOptions,
  ) {
    this.#source = source;
    const needle = ignoreCase ? caselessNeedle(filter) : exactNeedle(filter);
    this.#matches =
      filter.length === 0 ? null : this.#store.add(new Matches(source, needle, () => this.#tell()));
    this.#keys = this.#matches?.hits ?? source;
    this.#openByDefault = this.#matches !== null || allExpandedBut !== null;
    this.#segments = new Segments(delimiters);
    this.#outline = new Outline(this.#keys.index, this.#segments, joinChains);
    this.#byNumber = byNumber;
    if (!this.#matches) for (const path of allExpandedBut ?? expanded) this.#folders.insert(path);
    this.#slices = this.#store.add(new Slices((deadline) => this.#advance(deadline)));
    this.#store.add(
      this.#keys.onChange(() => {
        if (this.#outline.missed > MAX_MISSED) this.#outline.advance(0);
        this.#tell();
        this.#slices.start();
      }),
    );
    const summary = () => this.#summary();
    this.summary = {
      get value() {
        return summary();
      },
      onChange: (listener) => {
        const both = new DisposableStore();
        both.add(this.onChange(listener));
        // The keys that a filter hides are counted as well: those come and go without a change of the rows.
        if (this.#matches) both.add(source.onChange(listener));
        return both;
      },
    };
    this.#slices.start();
  }

  /** The keys that it shows: with a filter, only the matches. */
  get keys(): LiveKeys {
    return this.#keys;
  }

  get length(): number {
    return this.#current().length;
  }

  get version(): number {
    return this.#version;
  }

  rows(from: number, to: number): readonly TreeRow[] {
    const shape = this.#current();
    const rows: TreeRow[] = [];
    for (let row = Math.max(from, 0); row < Math.min(to, shape.length); row++)
      rows.push(this.#rowOf(shape.placeOf(row)));
    return rows;
  }

  /** What is directly in a folder, whether it is open or not. Lives as long as the tree; `dispose` does nothing. */
  folder(path: Uint8Array): ListSource<TreeRow> {
    const branch = () => {
      this.#outline.advance(0);
      return new Branch(this.#outline, path);
    };
    const version = () => this.#version;
    return {
      dropped: 0,
      get length() {
        return branch().length;
      },
      get version() {
        return version();
      },
      rows: (from, to) => {
        const layout = new Layout(branch(), { isOpen: false, byNumber: this.#byNumber });
        const { branch: parent, length } = layout;
        return Array.from({ length: Math.max(0, Math.min(to, length) - from) }, (_, at) => {
          const { ordinal } = layout.childAt(from + at);
          return this.#rowOf({ parent, ordinal, folder: parent.below(ordinal), depth: parent.level });
        });
      },
      onChange: (listener) => this.onChange(listener),
      dispose: () => undefined,
    };
  }

  /** The same children as `folder`, by their paths. */
  children(path: Uint8Array): FolderChildren {
    const rowOf = (ordinal: number) => {
      this.#outline.advance(0);
      const parent = new Branch(this.#outline, path);
      return this.#rowOf({ parent, ordinal, folder: parent.below(ordinal), depth: parent.level });
    };
    return new FolderChildren(path, this.folder(path), { keys: this.#keys, segments: this.#segments, rowOf });
  }

  /** Opens or closes a folder. Remembers the state even when the folder does not exist. */
  toggle(path: Uint8Array, expanded: boolean): void {
    this.#setOpen(path, expanded);
    if (expanded) this.#openChain(path);
    this.#reshape();
  }

  /** Opens all folders (`path` null), or up to 1,000 at and below one folder; returns which of those it opened. */
  expandAll(path: Uint8Array | null): Expanded {
    let expanded: Expanded = { left: 0, opened: [] };
    if (path === null) this.#startAgain(true);
    else if (this.#openByDefault) this.#forget(path);
    else expanded = this.#openBelow(path);
    this.#reshape();
    return expanded;
  }

  /** Closes all folders (`path` null), or one folder and, where folders are closed by default, those below it. */
  collapseAll(path: Uint8Array | null): void {
    if (path === null) this.#startAgain(false);
    else if (this.#openByDefault) this.#setOpen(path, false);
    else this.#forget(path);
    this.#reshape();
  }

  /** Opens the folders above a key or folder, and returns its row; null when it is not in the tree. */
  async reveal(path: Uint8Array): Promise<number | null> {
    while (this.#slices.busy && !this.#store.disposed) await new Promise((resolve) => setImmediate(resolve));
    const { index } = this.#keys;
    const { from, to } = prefixOrdinals(index, path);
    if (from >= to || path.length === 0) return null;
    const isFolder = this.#segments.isFolder(path);
    if (!isFolder && !index.has(path)) return null;
    for (const folder of this.#segments.folders(path)) {
      if (!bytesEqual(folder, path)) this.#setOpen(folder, true);
    }
    this.#reshape();
    return this.#current().rowOf(path);
  }

  onChange(listener: () => void): Disposable {
    return this.#listeners.add(listener);
  }

  dispose(): Promise<void> {
    this.#listeners.clear();
    return this.#store.dispose();
  }

  #summary(): TreeSummary {
    const { size } = this.#keys.index;
    return {
      keys: size,
      searched: this.#matches?.searched ?? (this.#complete ? size : Math.min(this.#outline.keys, size)),
      of: this.#source.index.size,
      expandedByDefault: this.#openByDefault,
    };
  }

  #advance(deadline: number): boolean {
    const covered = this.#outline.keys;
    const done = this.#outline.advance(deadline);
    const wasComplete = this.#complete;
    this.#complete = done;
    // The windows already know of a change to a complete tree, but not of new keys that only now have a
    // place.
    if (!done || !wasComplete || this.#outline.keys !== covered) this.#tell();
    return done;
  }

  /** The current shape, after bringing what it depends on up to date. */
  #current(): Shape {
    const [outline, { index }] = [this.#outline, this.#keys];
    outline.advance(0);
    const at = `${index.version} ${outline.keys}`;
    if (this.#shape && at === this.#shapedAt) return this.#shape;
    this.#shape = new Shape(outline, this.#folders, {
      isOpen: this.#openByDefault,
      byNumber: this.#byNumber,
    });
    this.#shapedAt = at;
    return this.#shape;
  }

  #rowOf(place: RowPosition): TreeRow {
    return rowAt(place, (path) => this.#folders.has(path) !== this.#openByDefault);
  }

  /** Opens the other folders of a row, so that its keys stay in view when a new key splits the chain. */
  #openChain(path: Uint8Array): void {
    this.#outline.advance(0);
    for (const above of this.#segments.folders(path).reverse().slice(1)) {
      if (!new Branch(this.#outline, above).isJoined) return;
      this.#setOpen(above, true);
    }
  }

  #setOpen(path: Uint8Array, open: boolean): void {
    if (open === this.#openByDefault) this.#folders.delete(path);
    else this.#folders.insert(path);
  }

  #startAgain(openByDefault: boolean): void {
    this.#openByDefault = openByDefault;
    this.#folders = new KeyIndex();
  }

  /** Resets a folder, and those below it, to the default state. */
  #forget(path: Uint8Array): void {
    const { from, to } = prefixOrdinals(this.#folders, path);
    const paths = Array.from({ length: to - from }, (_, at) => this.#folders.at(from + at));
    for (const one of paths) this.#folders.delete(one);
  }

  #openBelow(path: Uint8Array): Expanded {
    this.#outline.advance(0);
    const { from, to } = prefixOrdinals(this.#keys.index, path);
    const depth = this.#segments.depth(path);
    let left = 0;
    const opened: Uint8Array[] = [];
    for (const { ordinal, shared } of this.#outline.folderStarts(from, to)) {
      const folders = this.#segments.folders(this.#keys.index.view(ordinal));
      opened.push(...folders.slice(Math.max(shared, depth)));
      if (opened.length < EXPAND_LIMIT) continue;
      left = opened.splice(EXPAND_LIMIT).length + this.#outline.foldersIn(ordinal + 1, to);
      break;
    }
    // The folder itself is above those that are counted.
    opened.push(path);
    for (const folder of opened) this.#folders.insert(folder);
    return { left, opened };
  }

  #reshape(): void {
    this.#shape = null;
    this.#tell();
  }

  #tell(): void {
    this.#version++;
    this.#listeners.emit();
  }
}
