import type { KeyIndex } from '../index/key-index';
import { Branch } from './outline/branch';
import { type Extra, Layout, type LayoutOptions } from './outline/layout';
import type { Outline } from './outline/outline';
import { countWhile } from './outline/sums';

/** What a row shows: a folder in `parent`, or else the key with that ordinal. */
export interface RowPosition {
  readonly parent: Branch;
  readonly ordinal: number;
  readonly folder: Branch | null;
  /** Rows above it that hold it. */
  readonly depth: number;
}

/** A visible folder that is not in the default state. */
interface Exception extends Extra {
  readonly level: number;
}

/**
 * The visible rows of a tree, for one state of its outline and folders. Costs a few searches for each folder that is not
 * in the default state, and for each folder above a row that is read.
 */
export class Shape {
  readonly #options: LayoutOptions;
  readonly #exceptions: readonly Exception[];
  readonly #root: Layout;
  /** The folders above the row that was read last, by their depth. */
  readonly #trail: Layout[] = [];

  /** `folders`: paths of the folders that are not in the default state. */
  constructor(outline: Outline, folders: KeyIndex, options: LayoutOptions) {
    const root = new Branch(outline, new Uint8Array());
    const branches = Array.from({ length: folders.size }, (_, at) => new Branch(outline, folders.at(at)));
    const withRows = branches.filter((branch) => branch.level > 0 && branch.exists && !branch.isJoined);
    this.#options = options;
    this.#exceptions = [...(options.isOpen ? closedOnes(withRows) : openOnes(root, withRows))];
    this.#root = this.#layoutOf(root);
  }

  get length(): number {
    return this.#root.length;
  }

  placeOf(row: number): RowPosition {
    let [layout, rest] = [this.#root, row];
    for (let depth = 0; ; depth++) {
      const { ordinal, start } = layout.childAt(rest);
      const known = this.#trail[depth]?.branch.from === ordinal ? this.#trail[depth] : undefined;
      const folder = known?.branch ?? layout.branch.below(ordinal);
      if (rest === start || !folder) return { parent: layout.branch, ordinal, folder, depth };
      layout = this.#trail[depth] = known ?? this.#layoutOf(folder);
      rest -= start + 1;
    }
  }

  /** The row that shows a key or folder. It must exist, and the folders above it must be open. */
  rowOf(path: Uint8Array): number {
    const ordinal = this.#root.branch.outline.index.rank(path);
    for (let [layout, row] = [this.#root, 0]; ; row++) {
      const folder = layout.branch.below(ordinal);
      row += layout.rowOf(folder?.from ?? ordinal);
      if (!folder || folder.path.length >= path.length) return row;
      layout = this.#layoutOf(folder);
    }
  }

  #layoutOf(branch: Branch): Layout {
    const all = this.#exceptions;
    const before = (ordinal: number) => countWhile(all.length, (at) => (all[at]?.ordinal ?? 0) < ordinal);
    const below = all
      .slice(before(branch.first), before(branch.to))
      .filter(({ level }) => level > branch.level);
    return new Layout(branch, this.#options, below);
  }
}

/** A closed folder hides its rows, unless a folder above it does. */
function* closedOnes(closed: readonly Branch[]): Generator<Exception> {
  let hiddenTo = 0;
  for (const branch of closed) {
    if (branch.from < hiddenTo) continue;
    hiddenTo = branch.to;
    yield { ordinal: branch.from, level: branch.level, rows: -branch.openRows };
  }
}

/** An open folder adds a row for each child, if all folders above it are open. */
function* openOnes(root: Branch, open: readonly Branch[]): Generator<Exception> {
  let above: Branch[] = [];
  for (const branch of open) {
    above = above.filter(({ to }) => branch.from < to);
    const parent = above.at(-1) ?? root;
    if (parent.level + 1 !== branch.level && parent.below(branch.from)?.level !== branch.level) continue;
    above.push(branch);
    yield { ordinal: branch.from, level: branch.level, rows: branch.length };
  }
}
