import { bytesEqual } from '@shared/bytes';
import { isBefore } from '@shared/key-ranges';

type Pages<T> = AsyncIterable<readonly T[]> | Iterable<readonly T[]>;

/** Walks pages of items that are in key order. Only the end of a page needs an `await`. */
export class Cursor<T extends { readonly key: Uint8Array }> {
  #pages: AsyncIterator<readonly T[]> | Iterator<readonly T[]> | null;
  #page: readonly T[] = [];
  #at = 0;

  constructor(pages: Pages<T>) {
    this.#pages = Symbol.asyncIterator in pages ? pages[Symbol.asyncIterator]() : pages[Symbol.iterator]();
  }

  /** The next key; undefined at the end, or while the cursor `needsPage`. */
  get key(): Uint8Array | undefined {
    return this.#page[this.#at]?.key;
  }

  get needsPage(): boolean {
    return this.#pages !== null && this.#at >= this.#page.length;
  }

  async load(): Promise<void> {
    while (this.#pages && this.needsPage) {
      const next = await this.#pages.next();
      if (next.done === true) this.#pages = null;
      else [this.#page, this.#at] = [next.value, 0];
    }
  }

  /** The next item, if it has that key. */
  take(key: Uint8Array): T | undefined {
    const item = this.#page[this.#at];
    if (!item || (item.key !== key && !bytesEqual(item.key, key))) return undefined;
    this.#at++;
    return item;
  }
}

/** The first of the cursors' next keys. */
export function firstKey(
  cursors: readonly { readonly key: Uint8Array | undefined }[],
): Uint8Array | undefined {
  let first: Uint8Array | undefined;
  for (const { key } of cursors) if (key && (!first || isBefore(key, first))) first = key;
  return first;
}
