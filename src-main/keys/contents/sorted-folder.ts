import type { Sorting } from '@shared/contract/contents';
import type { KeyRange, TreeRow } from '@shared/contract/keys';
import { isBefore, nextKey } from '@shared/key-ranges';
import { failureOf } from '../../base/failure';
import { type Disposable, DisposableStore } from '../../base/lifecycle';
import type { ListSource } from '../../base/list';
import { Listeners } from '../../base/listeners';
import { LiveValue, pause } from '../../base/live';
import { EventLoopYielder } from '../../base/scheduling/slices';
import { KeyIndex } from '../index/key-index';
import type { FolderChildren } from '../tree/folder-children';
import { ChildBatch, MAX_PARTS } from './child-batch';
import { Ranking } from './ranking';

/** One column of a connection's keys. */
export interface ColumnSource extends Disposable {
  /** Calls `take` with the cell of each key of the ranges, as it is now, in the order of the keys, and `onPage` after some of them. */
  read(
    ranges: readonly KeyRange[],
    reader: { readonly take: (key: Uint8Array, cell: string | null) => void; readonly onPage: () => void },
    signal: AbortSignal,
  ): Promise<void>;
  /** Calls `listener` with each key that changes, and with null when any may have. */
  onChange(listener: (key: Uint8Array | null) => void): Disposable;
}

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
  /** The child after which the walk through all children goes on, at first the folder itself; null when it is complete. */
  #walked: Uint8Array | null;
  readonly #listeners = new Listeners();
  readonly #store = new DisposableStore();
  readonly #abort = new AbortController();
  #version = 0;

  constructor(children: FolderChildren, column: ColumnSource) {
    this.#children = children;
    this.#column = this.#store.add(column);
    this.#walked = children.path;
    this.#store.add(children.list.onChange(() => this.#tell()));
    this.#store.add(children.keys.onEdit((_edit, key) => this.#changed(key)));
    this.#store.add(
      column.onChange((key) => {
        if (key) this.#changed(key);
        else this.#walkAfter(children.path);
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
    const { path, keys } = this.#children;
    let lastStale: Uint8Array = path;
    while (!signal.aborted) {
      const [walked, batch] = [this.#walked, new ChildBatch(keys.index)];
      if (walked) this.#walk(walked, batch);
      const stale = walked ? [] : this.#takeStale(lastStale, batch);
      lastStale = stale.at(-1) ?? path;
      let reached = walked ?? path;
      try {
        await this.#read(batch, (child) => (reached = child), signal);
        if (walked || !batch.isEmpty) {
          const isSorted = this.sorting.value.isSorted || this.#walked === null;
          this.sorting.value = { read: this.#ranking.size, isSorted, failure: null };
          if (isSorted) this.#tell();
        }
        const hasMore = this.#walked !== null || stale.length === MAX_PARTS;
        await (hasMore ? new EventLoopYielder().yieldNow() : pause(REST_MS, signal));
      } catch (error) {
        this.sorting.value = { ...this.sorting.value, failure: failureOf(error) };
        // On a slow link, a compaction can end every attempt at a whole batch.
        if (walked) this.#walkAfter(new Uint8Array(reached));
        for (const child of stale) if (isBefore(reached, child)) this.#changed(child);
        await pause(RETRY_MS, signal);
      }
    }
  }

  #walkAfter(child: Uint8Array): void {
    if (isBefore(child, this.#walked)) this.#walked = child;
  }

  #walk(after: Uint8Array, batch: ChildBatch): void {
    let last = after;
    this.#children.eachAfter(after, (child, ordinal) => {
      if (ordinal === null) batch.folders.push(child);
      else batch.addKey(ordinal);
      last = child;
      return !batch.isFull;
    });
    this.#walked = batch.isFull ? last.slice() : null;
  }

  /** Goes round, so that keys that change all the time do not keep later ones waiting. */
  #takeStale(last: Uint8Array, batch: ChildBatch): Uint8Array[] {
    const [stale, { index }] = [this.#stale, this.#children.keys];
    const from = stale.size > MAX_PARTS ? stale.rank(nextKey(last)) : 0;
    const taken = Array.from({ length: Math.min(MAX_PARTS, stale.size - from) }, (_, at) =>
      stale.at(from + at),
    );
    for (const child of taken) {
      stale.delete(child);
      if (index.has(child)) batch.addKey(index.rank(child));
      else batch.folders.push(child);
    }
    return taken;
  }

  async #read(batch: ChildBatch, onRead: (child: Uint8Array) => void, signal: AbortSignal): Promise<void> {
    for (const folder of batch.folders) this.#place(folder, null);
    const take = (key: Uint8Array, cell: string | null) => {
      if (this.#place(key, cell)) onRead(key);
    };
    const onPage = () => {
      const { value } = this.sorting;
      if (!value.isSorted) this.sorting.value = { ...value, read: this.#ranking.size, failure: null };
    };
    const ranges = batch.ranges();
    if (ranges.length > 0) await this.#column.read(ranges, { take, onPage }, signal);
  }

  /** False for a path that is no child. */
  #place(path: Uint8Array, cell: string | null): boolean {
    if (!this.#children.has(path)) return false;
    this.#ranking.set(path.subarray(this.#children.path.length), cell);
    return true;
  }

  #tell(): void {
    this.#version++;
    this.#listeners.emit();
  }
}
