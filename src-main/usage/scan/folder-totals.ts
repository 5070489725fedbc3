import { bytesEqual, startsWith } from '@shared/bytes';
import { MAX_PATH } from '@shared/contract/keys';
import { amountOf, type Amounts, measures, type UsageRow } from '@shared/contract/usage';
import { MAX_DEPTH, MAX_FOLDER, type Segments } from '../../base/bytes/segments';
import { addTo, amountsOf, noAmounts } from './amounts';

/** A folder's amounts include those of children that were dropped. */
export interface UsageNode extends UsageRow {
  children: UsageNode[];
}

/** At this many nodes, all but the first tenth by each measure are dropped. */
const MAX_NODES = 30_000;

/** A copy of a key, cut as `UsageRow.path` says. */
export const pathOf = (key: Uint8Array) => new Uint8Array(key.subarray(0, MAX_PATH + 1));

/**
 * Adds up keys by folder, in bounded memory. Keys come in order, so a folder's total is final when the first key outside it comes.
 * Only then can it be dropped, and so every total is exact.
 */
export class FolderTotals {
  readonly #root = folderAt(new Uint8Array());
  /** The folders around the last key, without the root. */
  readonly #open: UsageNode[] = [];
  /** For each measure, what a node must exceed to be kept. */
  #floors = measures.map((measure) => ({ measure, floor: 0 }));
  #kept = 0;

  constructor(
    private readonly segments: Segments,
    private readonly maxNodes = MAX_NODES,
  ) {}

  addKey(key: Uint8Array, amounts: Amounts): void {
    const folder = this.#enter(key);
    addTo(folder, amounts);
    if (this.#isLarge(amounts))
      this.#keep(folder, { path: pathOf(key), isFolder: false, ...amountsOf(amounts), children: [] });
  }

  /** Counts keys of a folder whose names are not known. */
  addUnnamed(folder: Uint8Array, amounts: Amounts): void {
    addTo(this.#enter(folder), amounts);
  }

  /** Returns the root. */
  finish(): UsageNode {
    while (this.#open.length > 0) this.#close();
    return this.#root;
  }

  get #innermost(): UsageNode {
    return this.#open.at(-1) ?? this.#root;
  }

  #enter(key: Uint8Array): UsageNode {
    while (!startsWith(key, this.#innermost.path)) this.#close();
    const limit = Math.min(key.length, MAX_FOLDER);
    while (this.#open.length < MAX_DEPTH) {
      const at = this.segments.find(key, this.#innermost.path.length, limit);
      if (at < 0) break;
      this.#open.push(folderAt(pathOf(key.subarray(0, at + this.segments.widthAt(key, at, limit)))));
    }
    return this.#innermost;
  }

  #close(): void {
    const folder = this.#open.pop();
    if (!folder) return;
    addTo(this.#innermost, folder);
    if (this.#isLarge(folder)) this.#keep(this.#innermost, folder);
  }

  #isLarge(amounts: Amounts): boolean {
    return this.#floors.some(({ measure, floor }) => amountOf(amounts, measure) > floor);
  }

  #keep(parent: UsageNode, node: UsageNode): void {
    parent.children.push(node);
    if (++this.#kept >= this.maxNodes) this.#dropSmall();
  }

  /** A folder is at least as large as its children, so no node that stays loses its parent. */
  #dropSmall(): void {
    const open = [this.#root, ...this.#open];
    const closed = open.flatMap(({ children }) => children);
    for (const { children } of closed) for (const child of children) closed.push(child);
    this.#floors = measures.map((measure) => {
      const sorted = new Float64Array(closed.map((node) => amountOf(node, measure))).sort();
      return { measure, floor: sorted.at(-Math.ceil(this.maxNodes / 10)) ?? 0 };
    });
    this.#kept = 0;
    for (const node of [...open, ...closed]) {
      if (node.children.length > 0) node.children = node.children.filter((child) => this.#isLarge(child));
      this.#kept += node.children.length;
    }
  }
}

/** Corrects the history of a key, and of the folders around it. */
export function addHistory(root: UsageNode, key: Uint8Array, bytes: number): void {
  const isAround = ({ path, isFolder }: UsageNode) => (isFolder ? startsWith : bytesEqual)(key, path);
  for (let node: UsageNode | undefined = root; node; node = node.children.find(isAround))
    node.historyBytes += bytes;
}

function folderAt(path: Uint8Array): UsageNode {
  return { path, isFolder: true, ...noAmounts(), children: [] };
}
