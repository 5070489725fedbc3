import { type RowCounts, type RowKind, rowKinds } from '@shared/contract/changes';
import { EventLoopYielder, inSlices } from '../../base/scheduling/slices';
import { KeySpan } from './key-span';
import { type KeyWrite, type Row, withoutPrevious } from './row';
import { RowSpool } from './spool';

/** The bits of a row's flags. The lowest three are its kind. */
const KIND = 7;
const FLAGS = {
  checked: 8,
  written: 16,
  /** It has a `from`. */
  moves: 32,
  /** It moves to a later key. */
  rises: 64,
  /** Its key is the `from` of another row, and counts as absent: that row must be written first. */
  waits: 128,
  /** It lacks a previous value. */
  unkept: 256,
} as const;
type Flag = keyof typeof FLAGS;

/** An upper bound for what a compare and an operation take in a request, besides keys and the value. Bytes. */
const FRAMING = 56;

const weightOf = ({ key, after }: KeyWrite) => 2 * key.length + (after?.value.length ?? 0) + FRAMING;

/** The rows of a plan or a change. Keys and values are on disk; memory holds 14 bytes for each row. */
export class Rows {
  readonly keys = new KeySpan();
  readonly fromKeys = new KeySpan();
  readonly #folder: string;
  readonly #spool: RowSpool;
  #offsets = new Float64Array(2);
  #weights = new Uint32Array(2);
  #flags = new Uint16Array(2);
  #users = 1;
  #isChained = false;
  #hasPrevious = false;

  constructor(folder: string) {
    this.#folder = folder;
    this.#spool = RowSpool.temporary(folder);
  }

  get length(): number {
    return this.keys.count;
  }

  /** What is stored of all rows. */
  get bytes(): number {
    return this.#spool.size;
  }

  /** Whether some rows wait for others, so that their order matters. */
  get isChained(): boolean {
    return this.#isChained;
  }

  /** Returns its index. */
  add(row: Row, kind: RowKind, isChecked: boolean): number {
    const index = this.length;
    if (index + 1 === this.#offsets.length) this.#grow();
    this.#spool.append(row);
    this.#offsets[index + 1] = this.#spool.size;
    this.#weights[index] = weightOf(row) + (row.from ? weightOf(row.from) : 0);
    this.#flags[index] = rowKinds.indexOf(kind);
    this.set(index, 'checked', isChecked);
    this.set(index, 'unkept', row.before?.value === null || row.from?.before?.value === null);
    if (row.before || row.from) this.#hasPrevious = true;
    this.keys.add(row.key);
    if (row.from) {
      this.fromKeys.add(row.from.key);
      this.set(index, 'moves', true);
      this.set(index, 'rises', Buffer.compare(row.key, row.from.key) > 0);
    }
    return index;
  }

  /** Call this after the last `add`. */
  settle(): void {
    this.keys.settle();
    this.fromKeys.settle();
  }

  at(index: number): Row {
    const { row } = this.#spool.read(this.#offsets[index] ?? 0);
    return this.is(index, 'waits') ? { ...row, before: null } : row;
  }

  is(index: number, flag: Flag): boolean {
    return ((this.#flags[index] ?? 0) & FLAGS[flag]) !== 0;
  }

  set(index: number, flag: Flag, isSet: boolean): void {
    const flags = this.#flags[index] ?? 0;
    this.#flags[index] = isSet ? flags | FLAGS[flag] : flags & ~FLAGS[flag];
    if (flag === 'waits' && isSet) this.#isChained = true;
  }

  kindAt(index: number): RowKind {
    return rowKinds[(this.#flags[index] ?? 0) & KIND] ?? 'equal';
  }

  setKind(index: number, kind: RowKind): void {
    this.#flags[index] = ((this.#flags[index] ?? 0) & ~KIND) | rowKinds.indexOf(kind);
  }

  /** The most bytes that a row takes in a request. */
  weightAt(index: number): number {
    return this.#weights[index] ?? 0;
  }

  /** What is stored of a row. */
  bytesAt(index: number): number {
    return (this.#offsets[index + 1] ?? 0) - (this.#offsets[index] ?? 0);
  }

  /** The indexes of the rows that pass a test, in order. */
  where(passes: (index: number) => boolean): Uint32Array {
    const found = new Uint32Array(this.length);
    let count = 0;
    for (let index = 0; index < this.length; index++) if (passes(index)) found[count++] = index;
    return count === this.length ? found : found.slice(0, count);
  }

  checked(): Uint32Array {
    return this.where((index) => this.is(index, 'checked'));
  }

  count(indexes: Iterable<number>): RowCounts {
    const counts = { new: 0, changed: 0, removed: 0, collision: 0, equal: 0 };
    for (const index of indexes) counts[this.kindAt(index)]++;
    return counts;
  }

  /**
   * Sorts indexes so that a key has moved away before another one moves there. A move keeps the order of keys, so
   * those that rise go from the last to the first, as in `memmove`.
   */
  vacatingFirst(indexes: Uint32Array): Uint32Array {
    const falling = indexes.filter((index) => !this.is(index, 'rises'));
    const ordered = new Uint32Array(indexes.length);
    ordered.set(falling);
    ordered.set(indexes.filter((index) => this.is(index, 'rises')).reverse(), falling.length);
    return ordered;
  }

  /** The checked rows alone. The caller releases them. */
  async onlyChecked(): Promise<Rows> {
    const checked = this.checked();
    if (checked.length === this.length) return this.retain();
    const [copy, yielder] = [new Rows(this.#folder), new EventLoopYielder()];
    try {
      for (const index of checked) {
        copy.set(copy.add(this.at(index), this.kindAt(index), true), 'waits', this.is(index, 'waits'));
        if (yielder.isDue) await yielder.yieldNow();
      }
    } catch (error) {
      copy.release();
      throw error;
    }
    return copy;
  }

  /** Appends all rows to a spool, without the values that they replace. */
  async saveTo(spool: RowSpool, signal: AbortSignal): Promise<void> {
    if (!this.#hasPrevious) return spool.appendAll(this.#spool, signal);
    let index = 0;
    return inSlices(signal, () => {
      spool.append(withoutPrevious(this.at(index)));
      return ++index < this.length && 'long';
    });
  }

  /** Keeps the rows until one more `release`. */
  retain(): this {
    this.#users++;
    return this;
  }

  release(): void {
    if (--this.#users === 0) this.#spool.close();
  }

  #grow(): void {
    const size = 2 * this.#offsets.length;
    const [offsets, weights, flags] = [new Float64Array(size), new Uint32Array(size), new Uint16Array(size)];
    offsets.set(this.#offsets);
    weights.set(this.#weights);
    flags.set(this.#flags);
    [this.#offsets, this.#weights, this.#flags] = [offsets, weights, flags];
  }
}
