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

/** For long work in a loop: lets the event loop turn when a slice's time is over. */
export class Breather {
  #deadline = performance.now() + SLICE_MS;

  /** Whether it is time to call `breathe`. */
  get isDue(): boolean {
    return performance.now() > this.#deadline;
  }

  /** Rejects with the reason of `signal` when that has aborted. */
  async breathe(signal?: AbortSignal): Promise<void> {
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
 * Calls `step` until it returns false, in slices. Work that fits into one is done when this returns, with null; of other
 * work it returns a promise, which rejects as `signal` does when that aborts between two slices, and when `step` throws.
 */
export function atOnceOrInSlices(signal: AbortSignal | undefined, step: Step): Promise<void> | null {
  const breather = new Breather();
  return isDone(breather, step) ? null : rest(breather, signal, step);
}

/** As `atOnceOrInSlices`, but always a promise. */
export async function inSlices(signal: AbortSignal | undefined, step: Step): Promise<void> {
  await atOnceOrInSlices(signal, step);
}

async function rest(breather: Breather, signal: AbortSignal | undefined, step: Step): Promise<void> {
  do await breather.breathe(signal);
  while (!isDone(breather, step));
}

/** Works for one slice; true when the work is done. */
function isDone(breather: Breather, step: Step): boolean {
  for (let done = 1, left = step(); left; done++, left = step())
    if ((left === 'long' || done % LOOK_EVERY === 0) && breather.isDue) return false;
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
 * The items in the order of `compare`, equal ones as they were. To sort 200,000 keys at once would block the event loop
 * for half a second. Rejects as `signal` does.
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
