import { bytesEqual, toText } from '@shared/bytes';
import type { TreeQuery } from '@shared/contract/keys';

/** How many folders are remembered one by one. Each is sent when the tree opens again. */
const KEPT = 5000;

/** The folders of a tree that the user expanded, to expand them again when the tree is opened again. */
export class Folders {
  /** Whether all folders are expanded, except for `#others`; otherwise only those are. */
  #allExpanded = false;
  /** By the texts of their paths. */
  readonly #others = new Map<string, Uint8Array>();

  /** Starts again with only these expanded. */
  reset(expanded: readonly Uint8Array[]): void {
    this.#startAgain(false);
    for (const path of expanded) this.set(path, true);
  }

  /** Remembers one folder. Beyond 5,000 the oldest is forgotten. */
  set(path: Uint8Array, expanded: boolean): void {
    const name = toText(path);
    this.#others.delete(name);
    if (expanded === this.#allExpanded) return;
    this.#others.set(name, path);
    const [oldest] = this.#others.keys();
    if (this.#others.size > KEPT && oldest !== undefined) this.#others.delete(oldest);
  }

  /** Expands all folders (`path` null), or those below a path, of which `opened` are the ones that the tree has. */
  expandAll(path: Uint8Array | null, opened: readonly Uint8Array[]): void {
    if (path === null) this.#startAgain(true);
    else if (this.#allExpanded) this.#forget(path);
    else for (const each of opened) this.set(each, true);
  }

  /** Collapses as the tree does: all folders, or one and, where folders are collapsed by default, those below it. */
  collapseAll(path: Uint8Array | null): void {
    if (path === null) this.#startAgain(false);
    else if (this.#allExpanded) this.set(path, false);
    else this.#forget(path);
  }

  /** For opening the tree again. */
  get query(): Pick<TreeQuery, 'expanded' | 'allExpandedBut'> {
    const others = [...this.#others.values()];
    return this.#allExpanded
      ? { expanded: [], allExpandedBut: others }
      : { expanded: others, allExpandedBut: null };
  }

  #startAgain(allExpanded: boolean): void {
    this.#allExpanded = allExpanded;
    this.#others.clear();
  }

  #forget(path: Uint8Array): void {
    for (const [name, each] of this.#others)
      if (bytesEqual(each.subarray(0, path.length), path)) this.#others.delete(name);
  }
}
