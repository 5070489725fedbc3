import type { Disposable } from './lifecycle';
import { toDisposable } from './lifecycle';

/** A set of listeners for one event. Calling them is cheap; adding or removing one copies the list. */
export class Listeners<Args extends readonly unknown[] = []> {
  #all: readonly ((...args: Args) => void)[] = [];

  get size(): number {
    return this.#all.length;
  }

  /** Adds a listener until the result is disposed of. A function that is added twice is called twice. */
  add(listener: (...args: Args) => void): Disposable {
    const own = (...args: Args) => listener(...args);
    this.#all = [...this.#all, own];
    return toDisposable(() => void (this.#all = this.#all.filter((each) => each !== own)));
  }

  /**
   * Calls each listener in the order they were added, before it returns. A listener added or removed meanwhile
   * counts from the next call.
   */
  emit(...args: Args): void {
    for (const listener of this.#all) listener(...args);
  }

  /** Removes all listeners. */
  clear(): void {
    this.#all = [];
  }
}
