import type { Disposable } from '../../base/lifecycle';
import { DisposableStore } from '../../base/lifecycle';
import type { Chunk } from '../index/chunk';
import type { KeyEdit } from '../index/live-keys';
import { LiveKeys } from '../index/live-keys';
import { Slices } from '../../base/scheduling/slices';
import type { Needle } from '../../base/search/needle';

/**
 * The keys that contain what is sought, in a list that follows the original. A million keys are searched in slices of
 * a few milliseconds, during which the list grows.
 */
export class Matches implements Disposable {
  readonly hits = new LiveKeys();
  readonly #store = new DisposableStore();
  readonly #slices: Slices;
  /** Keys up to this one are searched; null before the first. */
  #until: Uint8Array | null = null;

  constructor(
    private readonly keys: LiveKeys,
    private readonly needle: Needle,
    /** Called after each slice of the search. */
    onProgress: () => void,
  ) {
    this.#slices = this.#store.add(
      new Slices((deadline) => {
        const done = this.#search(deadline);
        setImmediate(onProgress);
        return done;
      }),
    );
    this.#store.add(keys.onEdit((edit, key) => this.#edited(edit, key)));
    this.#store.add(keys.onChange(() => this.hits.tell()));
    this.#slices.start();
  }

  /** How many keys were searched. */
  get searched(): number {
    const { index } = this.keys;
    if (!this.#slices.busy) return index.size;
    return this.#until === null ? 0 : Math.min(index.rank(this.#until) + 1, index.size);
  }

  dispose(): Promise<void> {
    return this.#store.dispose();
  }

  #edited(edit: KeyEdit, key: Uint8Array): void {
    if (edit === 'delete') {
      this.hits.delete(key);
      return;
    }
    const seen = this.#until !== null && Buffer.compare(key, this.#until) <= 0;
    // The running search will find what lies ahead of it.
    if (this.#slices.busy && !seen) return;
    if (!seen) this.#until = new Uint8Array(key);
    if (this.needle.search(key)(0)) this.hits.insert(key);
  }

  #search(deadline: number): boolean {
    const { index } = this.keys;
    const first = index.chunkOf(this.#until === null ? 0 : index.rank(this.#until));
    let place = first;
    for (; place < index.chunks.length; place++) {
      // The first chunk may be the one that the last slice searched.
      if (place > first + 1 && performance.now() > deadline) break;
      const chunk = index.chunks[place];
      if (!chunk) break;
      for (const at of keysWith(chunk, this.needle)) this.hits.insert(chunk.view(at));
      this.#until = chunk.key(chunk.count - 1);
    }
    this.hits.tell();
    return place >= index.chunks.length;
  }
}

/** The positions of a chunk's keys that contain the needle. Searches all of their bytes at once. */
export function keysWith(chunk: Chunk, needle: Needle): number[] {
  const positions: number[] = [];
  const search = needle.search(chunk.bytes.subarray(0, chunk.size));
  for (let found = search(0); found;) {
    const at = chunk.keyAtOffset(found.from);
    if (found.to <= chunk.end(at)) positions.push(at);
    // When a match reaches into the next key, so does each later one that starts in this key.
    found = search(chunk.end(at));
  }
  return positions;
}
