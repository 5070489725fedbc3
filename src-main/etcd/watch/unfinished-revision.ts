import type { Disposable } from '../../base/lifecycle';
import { ANSWERS_MIB, LEAST_PART_KIB } from '../limits';
import type { Lineage } from '../links/lineage';
import type { WatchAnswer } from './watch-response';

/** Those of the watches that a connection has, by what its endpoints share. */
const unfinished = new WeakMap<Lineage, Set<UnfinishedRevision>>();

/**
 * What has arrived of a revision that is sent in parts. It is handed out as a whole, so its parts stay in memory until the
 * last. All watches of a connection share the room for them, and for the responses that they are working on. One that leaves makes
 * room for the others.
 */
export class UnfinishedRevision implements Disposable {
  readonly #all: Set<UnfinishedRevision>;
  #revision = 0n;
  #bytes = 0;
  #taking = 0;

  constructor(lineage: Lineage) {
    this.#all = unfinished.get(lineage) ?? new Set();
    unfinished.set(lineage, this.#all.add(this));
  }

  /** Counts a response of so many bytes until `taken`. Returns whether there is room for it. */
  take(bytes: number): boolean {
    this.#taking = bytes;
    return this.#fits;
  }

  taken(): void {
    this.#taking = 0;
  }

  /** Whether there is room for the events of the next response. */
  hasRoom({ events, fragment }: WatchAnswer): boolean {
    if (!events) return true;
    if (!fragment || events.last !== this.#revision) this.#bytes = 0;
    this.#revision = events.last;
    if (!fragment) return true;
    this.#bytes += Math.max(events.size, LEAST_PART_KIB * 2 ** 10);
    this.#taking = 0;
    return this.#fits;
  }

  dispose(): void {
    this.#all.delete(this);
  }

  get #fits(): boolean {
    let bytes = 0;
    for (const each of this.#all) bytes += each.#bytes + each.#taking;
    return bytes <= ANSWERS_MIB * 2 ** 20;
  }
}
