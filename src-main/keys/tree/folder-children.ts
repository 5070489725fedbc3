import { bytesEqual, sharedLength } from '@shared/bytes';
import type { TreeRow } from '@shared/contract/keys';
import { nextKey } from '@shared/key-ranges';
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
    if (key.length <= path.length || sharedLength(path, key) < path.length) return null;
    const end = this.#folderEnd(key);
    return end === 0 ? key : key.subarray(0, end);
  }

  /** Whether a path is a child now. */
  has(path: Uint8Array): boolean {
    const { index } = this.keys;
    if (this.childOf(path)?.length !== path.length) return false;
    if (index.has(path)) return true;
    const child = this.childOf(index.view(index.rank(path)));
    return child !== null && bytesEqual(child, path);
  }

  /**
   * Visits the children after a child, or all after the folder's own path, in byte order and until `visit` returns false. It gets a
   * view of the child's path, and the ordinal of the key with that path; null when there is none.
   */
  eachAfter(last: Uint8Array, visit: (child: Uint8Array, ordinal: number | null) => boolean): void {
    const { index } = this.keys;
    const { to } = prefixOrdinals(index, this.path);
    let ordinal = this.#folderEnd(last) > 0 ? prefixOrdinals(index, last).to : index.rank(nextKey(last));
    while (ordinal < to) {
      const key = index.view(ordinal);
      const end = this.#folderEnd(key);
      const child = end === 0 ? key : key.subarray(0, end);
      if (!visit(child, child.length === key.length ? ordinal : null)) return;
      ordinal = end === 0 ? ordinal + 1 : prefixOrdinals(index, child).to;
    }
  }

  /** The row of a child that exists. */
  rowOf(child: Uint8Array): TreeRow {
    return this.#tree.rowOf(this.keys.index.rank(child));
  }

  #folderEnd(key: Uint8Array): number {
    return this.#tree.segments.folderEnd(key, this.#level);
  }
}
