import { bytesEqual } from '@shared/bytes';
import type { TreeRow } from '@shared/contract/keys';
import type { ListSource } from '../../base/list';
import { type LiveKeys, prefixOrdinals } from '../index/live-keys';
import type { Segments } from '../../base/bytes/segments';

interface Tree {
  readonly keys: LiveKeys;
  readonly segments: Segments;
  /** The row of the child whose first key has that ordinal. */
  readonly rowOf: (ordinal: number) => TreeRow;
}

/** The children of a folder of a tree by their paths, for a list that puts them into an order of its own. */
export class FolderChildren {
  /** All keys of the tree. */
  readonly keys: LiveKeys;
  readonly #tree: Tree;
  readonly #level: number;

  /** `list` has the same children in the tree's order. */
  constructor(
    readonly path: Uint8Array,
    readonly list: ListSource<TreeRow>,
    tree: Tree,
  ) {
    this.keys = tree.keys;
    this.#tree = tree;
    this.#level = tree.segments.depth(path) + 1;
  }

  /** The child that a key is, or is in; null for a key elsewhere, and for the folder's own. */
  childOf(key: Uint8Array): Uint8Array | null {
    const { path } = this;
    if (key.length <= path.length || !bytesEqual(key.subarray(0, path.length), path)) return null;
    return key.subarray(0, this.#folderEnd(key) || key.length);
  }

  /** Whether a path is a child now. */
  has(path: Uint8Array): boolean {
    const { index } = this.keys;
    const child = this.childOf(index.view(index.rank(path)));
    return child !== null && bytesEqual(child, path);
  }

  /** At most this many children from a path on, in byte order. */
  from(start: Uint8Array, max: number): Uint8Array[] {
    const { index } = this.keys;
    const children: Uint8Array[] = [];
    for (let ordinal = index.rank(start); children.length < max;) {
      const child = this.childOf(index.at(ordinal));
      if (!child) break;
      children.push(child);
      ordinal = this.#folderEnd(child) > 0 ? prefixOrdinals(index, child).to : ordinal + 1;
    }
    return children;
  }

  /** The row of a child that exists. */
  rowOf(child: Uint8Array): TreeRow {
    return this.#tree.rowOf(this.keys.index.rank(child));
  }

  #folderEnd(key: Uint8Array): number {
    return this.#tree.segments.folderEnd(key, this.#level);
  }
}
