import type { Sorting } from '@shared/contract/contents';
import type { KeyRange, TreeRow } from '@shared/contract/keys';
import { nextKey } from '@shared/key-ranges';
import { failureOf } from '../../base/failure';
import { type Disposable, DisposableStore } from '../../base/lifecycle';
import type { ListSource } from '../../base/list';
import { Listeners } from '../../base/listeners';
import { LiveValue, pause } from '../../base/live';
import { EventLoopYielder } from '../../base/scheduling/slices';
import { KeyIndex } from '../index/key-index';
import type { FolderChildren } from '../tree/folder-children';
import { Ranking } from './ranking';

/** One column of a connection's keys. */
export interface ColumnSource extends Disposable {
  /** Calls `take` with the cell of each key of the ranges, as it is now, in the order of the keys. */
  read(
    ranges: readonly KeyRange[],
    take: (key: Uint8Array, cell: string | null) => void,
    signal: AbortSignal,
  ): Promise<void>;
  /** Calls `listener` with each key that changes, and with null when any may have. */
  onChange(listener: (key: Uint8Array | null) => void): Disposable;
}

/** Children that are read in one go. */
const BATCH = 2000;
/** Two keys with fewer keys between them are read by one call. */
const NEAR = 16;
/** The pauses in which changes gather, and after a failure. Milliseconds. */
const REST_MS = 250;
const RETRY_MS = 3000;

/**
 * The children of a folder in the order of a column, live. Reads each child once, and again when it changes; keeps no
 * values. Until all are read, the rows stay in the tree's order, so that they move only once. Owns the column.
 */
export class SortedFolder implements ListSource<TreeRow> {
  readonly dropped = 0;
  readonly sorting = new LiveValue<Sorting>({ read: 0, isSorted: false, failure: null });
  readonly #children: FolderChildren;
  readonly #column: ColumnSource;
  readonly #ranking = new Ranking();
  /** Children that are to be read. */
  readonly #stale = new KeyIndex();
  /** Where the walk through all children goes on; null when it is complete. */
  #next: Uint8Array | null;
  readonly #listeners = new Listeners();
  readonly #store = new DisposableStore();
  readonly #abort = new AbortController();
  #version = 0;

  constructor(children: FolderChildren, column: ColumnSource) {
    this.#children = children;
    this.#column = this.#store.add(column);
    this.#next = nextKey(children.path);
    this.#store.add(children.list.onChange(() => this.#tell()));
    this.#store.add(children.keys.onEdit((_edit, key) => this.#changed(key)));
    this.#store.add(
      column.onChange((key) => {
        if (key) this.#changed(key);
        else this.#walkFrom(nextKey(children.path));
      }),
    );
    void this.#keepUp(this.#abort.signal);
  }

  get length(): number {
    return this.sorting.value.isSorted ? this.#ranking.size : this.#children.list.length;
  }

  get version(): number {
    return this.#version;
  }

  rows(from: number, to: number): readonly TreeRow[] {
    const children = this.#children;
    if (!this.sorting.value.isSorted) return children.list.rows(from, to);
    return Array.from({ length: Math.min(to, this.length) - from }, (_, at) =>
      children.rowOf(Buffer.concat([children.path, this.#ranking.at(from + at)])),
    );
  }

  onChange(listener: () => void): Disposable {
    return this.#listeners.add(listener);
  }

  dispose(): Promise<void> {
    this.#abort.abort();
    return this.#store.dispose();
  }

  #changed(key: Uint8Array): void {
    const child = this.#children.childOf(key);
    if (!child) return;
    if (this.#children.has(child)) this.#stale.insert(child);
    else {
      this.#stale.delete(child);
      this.#ranking.delete(child.subarray(this.#children.path.length));
    }
  }

  /** Never rejects. */
  async #keepUp(signal: AbortSignal): Promise<void> {
    let last: Uint8Array = this.#children.path;
    while (!signal.aborted) {
      const from = this.#next;
      const batch = from ? this.#walk(from) : this.#takeStale(last);
      last = batch.at(-1) ?? this.#children.path;
      let reached: Uint8Array = this.#children.path;
      try {
        await this.#read(batch, (key) => (reached = key), signal);
        if (from || batch.length > 0) {
          const isSorted = this.sorting.value.isSorted || this.#next === null;
          this.sorting.value = { read: this.#ranking.size, isSorted, failure: null };
          if (isSorted) this.#tell();
        }
        await (batch.length < BATCH ? pause(REST_MS, signal) : new EventLoopYielder().yieldNow());
      } catch (error) {
        this.sorting.value = { ...this.sorting.value, failure: failureOf(error) };
        // On a slow link, a compaction can end every attempt at a whole batch.
        const left = batch.filter((child) => Buffer.compare(child, reached) > 0);
        if (from) this.#walkFrom(left[0] ?? last);
        else for (const child of left) this.#changed(child);
        await pause(RETRY_MS, signal);
      }
    }
  }

  #walkFrom(path: Uint8Array): void {
    if (!this.#next || Buffer.compare(path, this.#next) < 0) this.#next = path;
  }

  #walk(from: Uint8Array): Uint8Array[] {
    const batch = this.#children.from(from, BATCH + 1);
    this.#next = batch[BATCH] ?? null;
    return batch.slice(0, BATCH);
  }

  /** Goes round, so that keys that change all the time do not keep later ones waiting. */
  #takeStale(last: Uint8Array): Uint8Array[] {
    const stale = this.#stale;
    const from = stale.size > BATCH ? stale.rank(nextKey(last)) : 0;
    const batch = Array.from({ length: Math.min(BATCH, stale.size - from) }, (_, at) => stale.at(from + at));
    for (const child of batch) stale.delete(child);
    return batch;
  }

  async #read(
    batch: readonly Uint8Array[],
    onRead: (key: Uint8Array) => void,
    signal: AbortSignal,
  ): Promise<void> {
    const { index } = this.#children.keys;
    const ranges: KeyRange[] = [];
    let before = -Infinity;
    for (const child of batch) {
      if (!index.has(child)) {
        this.#place(child, null);
        continue;
      }
      const ordinal = index.rank(child);
      const joined = ordinal - before <= NEAR ? ranges.pop() : undefined;
      ranges.push({ key: joined?.key ?? child, rangeEnd: nextKey(child) });
      before = ordinal;
    }
    const take = (key: Uint8Array, cell: string | null) => {
      this.#place(key, cell);
      onRead(key);
      const { value } = this.sorting;
      if (!value.isSorted) this.sorting.value = { ...value, read: this.#ranking.size, failure: null };
    };
    await this.#column.read(ranges, take, signal);
  }

  #place(path: Uint8Array, cell: string | null): void {
    if (this.#children.has(path)) this.#ranking.set(path.subarray(this.#children.path.length), cell);
  }

  #tell(): void {
    this.#version++;
    this.#listeners.emit();
  }
}
