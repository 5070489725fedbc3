import type { KeyRange } from '@shared/contract/keys';
import { endOf } from '@shared/key-ranges';
import type { KeyRun } from '../base/bytes/key-run';
import type { LiveKeys } from './index/live-keys';

/** After so many removed keys, over any number of calls, a call returns false, so that its caller can pause. */
const DROPS = 256;

/**
 * Makes the keys of one range match a listing as it arrives. Fills an empty list; in an existing list inserts and
 * deletes only the differences, so that windows on it keep their place.
 */
export class Reconcile {
  readonly #keys: LiveKeys;
  readonly #end: Uint8Array | null;
  /** All keys of the range before this ordinal match the listing. */
  #at: number;
  #drops = 0;

  constructor(keys: LiveKeys, range: KeyRange) {
    this.#keys = keys;
    this.#end = endOf(range);
    this.#at = keys.index.rank(range.key);
  }

  /** Removes keys before `key` that the listing lacks; false when more of them may be left. */
  clearBefore(key: Uint8Array): boolean {
    return this.#isAtEnd || this.#clear((own) => Buffer.compare(own, key) < 0);
  }

  /** The same for keys after the last one listed. */
  clearRest(): boolean {
    const end = this.#end;
    return this.#clear((own) => end === null || Buffer.compare(own, end) < 0);
  }

  /** Adds the listing's next key, copied. Call `clearBefore` until it is done first. */
  take(key: Uint8Array): void {
    this.#keys.insert(key);
    this.#at++;
  }

  /** Adds the listing's next keys where there is nothing to compare them with. False when they must be taken one by one. */
  takeAtOnce(run: KeyRun): boolean {
    const isTaken = this.#isAtEnd && this.#keys.append(run);
    if (isTaken) this.#at += run.count;
    return isTaken;
  }

  get #isAtEnd(): boolean {
    return this.#at >= this.#keys.index.size;
  }

  #clear(isSurplus: (own: Uint8Array) => boolean): boolean {
    const { index } = this.#keys;
    for (; this.#drops < DROPS; this.#drops++) {
      if (this.#isAtEnd) return true;
      if (!isSurplus(index.view(this.#at))) return true;
      this.#keys.delete(index.at(this.#at));
    }
    this.#drops = 0;
    return false;
  }
}
