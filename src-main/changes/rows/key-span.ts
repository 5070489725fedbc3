import { sharedLength } from '@shared/bytes';

/** What is known about keys that were seen one after the other. */
export class KeySpan {
  count = 0;
  /** The beginning that all of them share. */
  prefix: Uint8Array = new Uint8Array();
  isSorted = true;
  #last: Uint8Array | null = null;

  add(key: Uint8Array): void {
    if (this.#last) {
      const shared = sharedLength(this.#last, key);
      if (shared < this.prefix.length) this.prefix = this.prefix.subarray(0, shared);
      if ((key[shared] ?? -1) <= (this.#last[shared] ?? -1)) this.isSorted = false;
    } else this.prefix = new Uint8Array(key);
    this.#last = key;
    this.count++;
  }

  /** Lets go of the last key, which may be a view on a large buffer. */
  settle(): void {
    this.#last &&= new Uint8Array(this.#last);
  }
}
