import { Allowance } from '../base/allowance';
import type { Disposable } from '../base/lifecycle';
import { DueQueue } from '../base/pace/due-queue';
import { UNSEEN_RATE } from './schedule';

/** Maximum calls at a time, and how many of them may be for items out of sight. */
const MAX_CALLS = 8;
const MAX_BACKGROUND = 4;
/** This many items out of sight are asked for at full speed, and further ones at `UNSEEN_RATE`, so as not to strain the server. */
const BURST = 50_000;

export interface AskQueueOptions<T> {
  /** Milliseconds, monotonic. */
  readonly clock: () => number;
  /** Asks for one item. Never fails. Afterwards the item is in the queue only if it was put there again. */
  readonly ask: (item: T) => Promise<void>;
}

/**
 * Asks for each item when it is due: a few at a time, and half of the calls are kept for those in sight. When calls fall behind,
 * the item that has waited longest goes first; nothing piles up.
 */
export class AskQueue<T> implements Disposable {
  readonly #options: AskQueueOptions<T>;
  readonly #sight = new DueQueue<T>();
  readonly #rest = new DueQueue<T>();
  /** The items being asked for, with their next time in the queue; null for none. */
  readonly #asking = new Map<T, { at: number; inSight: boolean } | null>();
  readonly #allowance: Allowance;
  #background = 0;
  #backgroundFrom = -Infinity;
  #restsUntil = -Infinity;
  #timer: NodeJS.Timeout | null = null;
  #pumping = false;
  #ended = false;

  constructor(options: AskQueueOptions<T>) {
    this.#options = options;
    this.#allowance = new Allowance(BURST, 1000 / UNSEEN_RATE, options.clock);
  }

  /** Asks for `item` at `at`, or as soon after that as there is room. */
  set(item: T, at: number, inSight: boolean): void {
    if (this.#asking.has(item)) {
      this.#asking.set(item, { at, inSight });
      return;
    }
    const [queue, other] = inSight ? [this.#sight, this.#rest] : [this.#rest, this.#sight];
    other.delete(item);
    queue.set(item, at);
    this.#pumpSoon();
  }

  /** Asks for this now, unless it is being asked for. */
  hurry(item: T): void {
    if (this.#asking.has(item)) return;
    const queue = this.#sight.has(item) ? this.#sight : this.#rest;
    queue.set(item, this.#options.clock());
    this.#pumpSoon();
  }

  /** Begins no call for so many milliseconds, because calls fail. */
  rest(ms: number): void {
    this.#restsUntil = this.#options.clock() + ms;
  }

  delete(item: T): void {
    if (this.#asking.has(item)) this.#asking.set(item, null);
    this.#sight.delete(item);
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
      const [sight, rest] = [this.#sight.first, this.#background < MAX_BACKGROUND ? this.#rest.first : null];
      const restAt = Math.max(rest?.at ?? Infinity, this.#backgroundFrom);
      const isResting = now < this.#restsUntil;
      const dueRest = !isResting && restAt <= now ? rest : null;
      // On a slow link, some item in sight is always due.
      if (!isResting && sight && sight.at <= (dueRest?.at ?? now)) void this.#run(sight.item, this.#sight);
      else if (dueRest) void this.#run(dueRest.item, this.#rest);
      else {
        const next = Math.max(Math.min(sight?.at ?? Infinity, restAt), this.#restsUntil);
        if (next < Infinity) this.#timer = setTimeout(() => this.#pump(), Math.min(next - now, LONGEST_MS));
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
      this.#backgroundFrom = this.#options.clock() + this.#allowance.spend();
    }
    try {
      await this.#options.ask(item);
    } finally {
      if (isBackground) this.#background--;
      const after = this.#asking.get(item);
      this.#asking.delete(item);
      if (after && !this.#ended) this.set(item, after.at, after.inSight);
      this.#pumpSoon();
    }
  }
}

/** Node's timers are limited to 31 bits of milliseconds; the queue checks again after this time. */
const LONGEST_MS = 24 * 60 * 60 * 1000;
