import type { KeyRange } from '@shared/contract/keys';
import { nextKey } from '@shared/key-ranges';
import type { KeyIndex } from '../index/key-index';

/** A scan begins with small pages, so it takes many neighbours at once. */
const MAX_KEYS = 20_000;
/** Each range costs a call, and each folder some searches of the index. */
export const MAX_PARTS = 2000;
/** Two keys with fewer keys between them are read by one call. */
const NEAR = 16;

/** Children of a folder that are read in one go. It holds ordinals, so the index must not change before `ranges` is called. */
export class ChildBatch {
  /** The children that are no keys, and so have nothing to read. */
  readonly folders: Uint8Array[] = [];
  readonly #spans: { readonly first: number; last: number }[] = [];
  #keys = 0;

  constructor(private readonly index: KeyIndex) {}

  get isEmpty(): boolean {
    return this.#keys + this.folders.length === 0;
  }

  get isFull(): boolean {
    return this.#keys >= MAX_KEYS || this.#spans.length + this.folders.length >= MAX_PARTS;
  }

  /** Keys must come in order. */
  addKey(ordinal: number): void {
    const span = this.#spans.at(-1);
    if (span && ordinal - span.last <= NEAR) span.last = ordinal;
    else this.#spans.push({ first: ordinal, last: ordinal });
    this.#keys++;
  }

  /** They can also have some keys that are no children. */
  ranges(): KeyRange[] {
    const { index } = this;
    return this.#spans.map(({ first, last }) => ({
      key: index.at(first),
      rangeEnd: nextKey(index.view(last)),
    }));
  }
}
