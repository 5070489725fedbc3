import type { Disposable } from '../lifecycle';

/** How long one slice of work may block the event loop, in milliseconds. The engine's own limit is 50 at p99. */
const SLICE_MS = 6;

/**
 * Runs long work in slices: calls `step` in turns of the event loop, each with a deadline, until it reports that
 * it is done.
 */
export class Slices implements Disposable {
  #next: NodeJS.Immediate | null = null;
  #busy = false;
  #ended = false;

  constructor(private readonly step: (deadline: number) => boolean) {}

  /** Whether work is left. */
  get busy(): boolean {
    return this.#busy;
  }

  /** Starts the work, or continues it. The first slice runs in a later turn. */
  start(): void {
    if (this.#ended) return;
    this.#busy = true;
    this.#next ??= setImmediate(() => {
      this.#next = null;
      this.#busy = !this.step(performance.now() + SLICE_MS);
      if (this.#busy) this.start();
    });
  }

  dispose(): void {
    this.#ended = true;
    if (this.#next) clearImmediate(this.#next);
  }
}

/** Lets a long loop yield to the event loop each time its time slice is used up. */
export class EventLoopYielder {
  #deadline = performance.now() + SLICE_MS;

  /** Whether it is time to call `yieldNow`. */
  get isDue(): boolean {
    return performance.now() > this.#deadline;
  }

  /** Rejects with the reason of `signal` when that has aborted. */
  async yieldNow(signal?: AbortSignal): Promise<void> {
    await new Promise((resolve) => setImmediate(resolve));
    signal?.throwIfAborted();
    this.#deadline = performance.now() + SLICE_MS;
  }
}

/** Steps of `inSlices` between two checks of the clock. */
const LOOK_EVERY = 64;

/** Returns whether work is left. `long` also says that this step may have used up the slice by itself. */
type Step = () => boolean | 'long';

/**
 * Calls `step` in slices until it returns false. Returns null when the work finishes within the first slice. Otherwise
 * returns a promise, which rejects when `step` throws or `signal` aborts.
 */
export function atOnceOrInSlices(signal: AbortSignal | undefined, step: Step): Promise<void> | null {
  const yielder = new EventLoopYielder();
  return isDone(yielder, step) ? null : rest(yielder, signal, step);
}

/** As `atOnceOrInSlices`, but always a promise. */
export async function inSlices(signal: AbortSignal | undefined, step: Step): Promise<void> {
  await atOnceOrInSlices(signal, step);
}

async function rest(yielder: EventLoopYielder, signal: AbortSignal | undefined, step: Step): Promise<void> {
  do await yielder.yieldNow(signal);
  while (!isDone(yielder, step));
}

/** Works for one slice; true when the work is done. */
function isDone(yielder: EventLoopYielder, step: Step): boolean {
  for (let done = 1, left = step(); left; done++, left = step())
    if ((left === 'long' || done % LOOK_EVERY === 0) && yielder.isDue) return false;
  return true;
}

/** Calls `take` with each item, as `inSlices` does. Items that are added to a Map or a Set meanwhile are among them. */
export function eachInSlices<T>(
  signal: AbortSignal | undefined,
  items: Iterable<T>,
  take: (item: T) => void,
): Promise<void> {
  const iterator = items[Symbol.iterator]();
  return inSlices(signal, () => {
    const next = iterator.next();
    if (next.done === true) return false;
    take(next.value);
    return true;
  });
}

/**
 * A stable sort in slices. Sorting 200,000 keys at once would block the event loop for half a second. Rejects as
 * `signal` does.
 */
export async function sortedInSlices<T extends object>(
  signal: AbortSignal | undefined,
  items: readonly T[],
  compare: (some: T, other: T) => number,
): Promise<readonly T[]> {
  let from = items;
  // Merges runs of sorted items into runs of twice the width.
  for (let width = 1; width < from.length; width *= 2) {
    const [runs, to]: [readonly T[], T[]] = [from, []];
    let [left, right, middle, end] = [0, 0, 0, 0];
    await inSlices(signal, () => {
      if (to.length === end) {
        [left, right] = [end, end + width];
        [middle, end] = [right, right + width];
      }
      const some = left < middle ? runs[left] : undefined;
      const other = right < end ? runs[right] : undefined;
      const isFirst = some !== undefined && (other === undefined || compare(some, other) <= 0);
      const next = isFirst ? some : other;
      if (next === undefined) return false;
      to.push(next);
      if (isFirst) left++;
      else right++;
      return true;
    });
    from = to;
  }
  return from;
}
