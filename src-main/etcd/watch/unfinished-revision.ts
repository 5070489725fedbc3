import type { Disposable } from '../../base/lifecycle';
import { ANSWERS_MIB, MIN_PART_KIB } from '../limits';
import type { Lineage } from '../client/lineage';
import type { WatchAnswer } from './watch-response';

/** The unfinished revisions of each connection's watches, keyed by the connection's lineage. */
const unfinished = new WeakMap<Lineage, Set<UnfinishedRevision>>();

/**
 * Accounts for the memory of a revision that arrives in fragments, which are held until the last one. All watches of a
 * connection share one limit for fragments and for the responses that they are processing.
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

  /** Counts a response of this many bytes until `taken`. Returns whether there is room for it. */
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
    this.#bytes += Math.max(events.size, MIN_PART_KIB * 2 ** 10);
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
