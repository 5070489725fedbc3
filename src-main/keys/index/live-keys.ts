import { prefixEnd } from '@shared/bytes';
import type { Disposable } from '../../base/lifecycle';
import { Listeners } from '../../base/listeners';
import type { Live } from '../../base/live';
import { Failure } from '../../base/failure';
import type { KeyRun } from '../../base/bytes/key-run';
import { KeyIndex } from './key-index';

export type KeyEdit = 'insert' | 'delete';

/** Bytes that a key costs besides its own. */
const OVERHEAD = 8;

/** A key index with listeners: they get each edit at once, and the end of each batch of edits. */
export class LiveKeys {
  readonly index = new KeyIndex();
  readonly #edits = new Listeners<[edit: KeyEdit, key: Uint8Array]>();
  readonly #changes = new Listeners();
  readonly #maxMib: number;
  #told = 0;
  #bytes = 0;

  /** `maxMib`: what the keys may take up, in MiB. */
  constructor(maxMib = Infinity) {
    this.#maxMib = maxMib;
  }

  /** KEYS_TOO_LARGE when there is no room for another key. */
  insert(key: Uint8Array): void {
    const bytes = this.#bytes + key.length + OVERHEAD;
    if (bytes > this.#maxMib * 2 ** 20 && !this.index.has(key))
      throw new Failure('KEYS_TOO_LARGE', { limitMib: this.#maxMib });
    if (!this.index.insert(key)) return;
    this.#bytes = bytes;
    if (this.#edits.size > 0) this.#edits.emit('insert', key);
  }

  /**
   * Adds a full run that comes after all keys. Does nothing and returns false for a short run, when there is no room for all of
   * it, or while somebody listens to each edit.
   */
  append(run: KeyRun): boolean {
    const bytes = this.#bytes + run.size + run.count * OVERHEAD;
    if (!run.isFull || bytes > this.#maxMib * 2 ** 20 || this.#edits.size > 0) return false;
    this.index.append(run);
    this.#bytes = bytes;
    return true;
  }

  delete(key: Uint8Array): void {
    if (!this.index.delete(key)) return;
    this.#bytes -= key.length + OVERHEAD;
    this.#edits.emit('delete', key);
  }

  /** Ends a batch of edits. Does nothing when nothing changed: putting a key again costs the windows nothing. */
  tell(): void {
    if (this.#told === this.index.version) return;
    this.#told = this.index.version;
    this.#changes.emit();
  }

  /** How many keys begin with `prefix`. Each read costs two binary searches. */
  countOf(prefix: Uint8Array): Live<number> {
    const { index } = this;
    return {
      get value() {
        const { from, to } = prefixOrdinals(index, prefix);
        return to - from;
      },
      onChange: (listener) => this.onChange(listener),
    };
  }

  /** Calls `listener` at each edit; `key` is valid during the call only. */
  onEdit(listener: (edit: KeyEdit, key: Uint8Array) => void): Disposable {
    return this.#edits.add(listener);
  }

  /** Calls `listener` after each batch that changed something. */
  onChange(listener: () => void): Disposable {
    return this.#changes.add(listener);
  }
}

/** Ordinals `[from, to)` of the keys that begin with `prefix`. */
export function prefixOrdinals(index: KeyIndex, prefix: Uint8Array): { from: number; to: number } {
  const end = prefixEnd(prefix);
  const toLast = end.length === 1 && end[0] === 0;
  return { from: index.rank(prefix), to: toLast ? index.size : index.rank(end) };
}
