import { COUNT_LIMIT } from '../limits';
import type { Lineage } from '../links/lineage';
import type { WatchAnswer } from './watch-response';

/**
 * Whether the responses of a member to one watch can be true. etcd sends the events of a watch in the order of their
 * revisions, none above the revision in the response's header. Events may begin below the watch's start: before 3.5.22,
 * those of a watch that starts in the future do. A compaction has no revision in its header; it is never above what the
 * cluster has reached. A watch is created once: each creation may cost reads to check its start.
 */
export class WatchOrder {
  readonly #lineage: Lineage;
  #last = 1n;
  #reached = 0n;
  #isCreated = false;

  constructor(lineage: Lineage) {
    this.#lineage = lineage;
  }

  /** Whether the next response can be true. */
  allows({ revision, events, created, canceled, compactRevision }: WatchAnswer): boolean {
    const { newest } = this.#lineage;
    if (created && !canceled && this.#isCreated) return false;
    this.#isCreated ||= created;
    if (revision < 0n || revision >= COUNT_LIMIT) return false;
    if (revision > this.#reached) this.#reached = revision;
    if (canceled && compactRevision > (newest > this.#reached ? newest : this.#reached)) return false;
    if (!events) return true;
    const { first, last, isOrdered } = events;
    if (!isOrdered || first < this.#last || last > revision) return false;
    this.#last = last;
    return true;
  }
}
