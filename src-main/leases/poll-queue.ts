import { RateLimiter } from '../base/rate-limiter';
import type { Disposable } from '../base/lifecycle';
import { DueQueue } from '../base/scheduling/due-queue';
import { UNSEEN_RATE } from './schedule';

/** Maximum calls at a time, and how many of them may be for items out of view. */
const MAX_CALLS = 8;
const MAX_BACKGROUND = 4;
/** This many items out of view are asked for at full speed, and further ones at `UNSEEN_RATE`, so as not to strain the server. */
const BURST = 50_000;

export interface PollQueueOptions<T> {
  /** Milliseconds, monotonic. */
  readonly clock: () => number;
  /** Asks for one item. Never fails. Afterwards the item is in the queue only if it was put there again. */
  readonly ask: (item: T) => Promise<void>;
}

/**
 * Polls each item when it is due, a few at a time. Half of the calls are reserved for visible items. When calls fall
 * behind, the item that has waited longest goes first; nothing piles up.
 */
export class PollQueue<T> implements Disposable {
  readonly #options: PollQueueOptions<T>;
  readonly #visibleRange = new DueQueue<T>();
  readonly #rest = new DueQueue<T>();
  /** The items being asked for, with their next time in the queue; null for none. */
  readonly #asking = new Map<T, { at: number; visible: boolean } | null>();
  readonly #limiter: RateLimiter;
  #background = 0;
  #backgroundFrom = -Infinity;
  #restsUntil = -Infinity;
  #timer: NodeJS.Timeout | null = null;
  #pumping = false;
  #ended = false;

  constructor(options: PollQueueOptions<T>) {
    this.#options = options;
    this.#limiter = new RateLimiter(BURST, 1000 / UNSEEN_RATE, options.clock);
  }

  /** Asks for `item` at `at`, or as soon after that as there is room. */
  set(item: T, at: number, visible: boolean): void {
    if (this.#asking.has(item)) {
      this.#asking.set(item, { at, visible });
      return;
    }
    const [queue, other] = visible ? [this.#visibleRange, this.#rest] : [this.#rest, this.#visibleRange];
    other.delete(item);
    queue.set(item, at);
    this.#pumpSoon();
  }

  /** Asks for this now, unless it is being asked for. */
  hurry(item: T): void {
    if (this.#asking.has(item)) return;
    const queue = this.#visibleRange.has(item) ? this.#visibleRange : this.#rest;
    queue.set(item, this.#options.clock());
    this.#pumpSoon();
  }

  /** Starts no call for `ms`. Use it when calls fail. */
  rest(ms: number): void {
    this.#restsUntil = this.#options.clock() + ms;
  }

  delete(item: T): void {
    if (this.#asking.has(item)) this.#asking.set(item, null);
    this.#visibleRange.delete(item);
    this.#rest.delete(item);
  }

  dispose(): void {
    this.#ended = true;
    if (this.#timer) clearTimeout(this.#timer);
  }

  /** After the current turn, because many items are often added together. */
  #pumpSoon(): void {
    if (this.#pumping) return;
    this.#pumping = true;
    queueMicrotask(() => {
      this.#pumping = false;
      this.#pump();
    });
  }

  #pump(): void {
    if (this.#timer) clearTimeout(this.#timer);
    this.#timer = null;
    while (!this.#ended && this.#asking.size < MAX_CALLS) {
      const now = this.#options.clock();
      const [visibleRange, rest] = [
        this.#visibleRange.first,
        this.#background < MAX_BACKGROUND ? this.#rest.first : null,
      ];
      const restAt = Math.max(rest?.at ?? Infinity, this.#backgroundFrom);
      const isResting = now < this.#restsUntil;
      const dueRest = !isResting && restAt <= now ? rest : null;
      // On a slow link, some item in view is always due.
      if (!isResting && visibleRange && visibleRange.at <= (dueRest?.at ?? now))
        void this.#run(visibleRange.item, this.#visibleRange);
      else if (dueRest) void this.#run(dueRest.item, this.#rest);
      else {
        const next = Math.max(Math.min(visibleRange?.at ?? Infinity, restAt), this.#restsUntil);
        if (next < Infinity) this.#timer = setTimeout(() => this.#pump(), Math.min(next - now, MAX_MS));
        return;
      }
    }
  }

  async #run(item: T, queue: DueQueue<T>): Promise<void> {
    const isBackground = queue === this.#rest;
    queue.delete(item);
    this.#asking.set(item, null);
    if (isBackground) {
      this.#background++;
      this.#backgroundFrom = this.#options.clock() + this.#limiter.spend();
    }
    try {
      await this.#options.ask(item);
    } finally {
      if (isBackground) this.#background--;
      const after = this.#asking.get(item);
      this.#asking.delete(item);
      if (after && !this.#ended) this.set(item, after.at, after.visible);
      this.#pumpSoon();
    }
  }
}

/** Node's timers are limited to 31 bits of milliseconds; the queue checks again after this time. */
const MAX_MS = 24 * 60 * 60 * 1000;
