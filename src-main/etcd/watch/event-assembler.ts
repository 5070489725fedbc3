import type { EventRun } from './event-run';
import type { WatchAnswer } from './watch-response';

/** What a response completes. */
export interface Completed {
  /** In order. Events of revisions before `EventAssembler.next` were delivered before. */
  readonly runs: readonly EventRun[];
  /** `EventAssembler.next` once they are delivered. */
  readonly next: bigint;
}

/**
 * Assembles whole revisions from the events of a watch. It returns a revision completely or not at all: when the
 * watch breaks off in the middle of a revision, `next` is still that revision, and all of it is sent again.
 */
export class EventAssembler {
  #next: bigint;
  #held: EventRun[] = [];
  #progress = 0n;

  /** `next` 0 means "from now on". */
  constructor(next: bigint) {
    this.#next = next;
  }

  /** The first revision that was not delivered as a whole; 0 while "now" is not known. */
  get next(): bigint {
    return this.#next;
  }

  /** The watch was created: "now" is the revision that its member has reached. */
  created(revision: bigint): void {
    if (this.#next === 0n) this.#next = revision + 1n;
  }

  /** Everything before `revision` is gone or already handled. */
  skipTo(revision: bigint): void {
    this.#held = [];
    this.#next = revision;
  }

  /** The watch broke off. */
  cut(): void {
    this.#held = [];
    this.#progress = 0n;
  }

  /**
   * Takes a response and returns the events of the revisions that it completes; null for none. The events of one
   * revision may come in several fragments; only the last response of such a series completes it. Call `markDelivered` as
   * they are delivered.
   */
  take({ events, fragment }: WatchAnswer): Completed | null {
    if (!events || events.last < this.#next) return null;
    const { first, last } = events;
    const fresh = first < this.#next ? this.#next : first;
    // The member's progress notification was premature.
    if (fresh <= this.#progress) this.#progress = 0n;
    const held = this.#held;
    if (!fragment) {
      this.#held = [];
      return { runs: [...held, events], next: last + 1n };
    }
    if (held[0]?.last === last) {
      held.push(events.ofLast);
      return null;
    }
    this.#held = [events.ofLast];
    const { before } = events;
    const runs = before ? [...held, before] : held;
    if (runs.length > 0) return { runs, next: last };
    this.#next = last;
    return null;
  }

  /** Everything before `next` was delivered. */
  markDelivered(next: bigint): void {
    this.#next = next;
  }

  /**
   * The member says that it sent everything up to `revision`. Behind a load balancer, an older member than the known one
   * may say so too early (see `promisesEarly`). So this counts only when it says so again with no events in between.
   */
  progress(revision: bigint): void {
    if (this.#held.length > 0) return;
    if (this.#progress >= this.#next && this.#next > 0n) this.#next = this.#progress + 1n;
    this.#progress = revision;
  }
}
