import type { Entry, Pages } from '../../base/bytes/entry';

/** Steps through pages of keys. */
export class Cursor {
  readonly #pages: AsyncIterator<readonly Entry[]>;
  #page: readonly Entry[] = [];
  #at = 0;
  #isDone = false;

  constructor(pages: Pages) {
    this.#pages = pages[Symbol.asyncIterator]();
  }

  /** Whether `load` must be called before `entry` is read. */
  get mustLoad(): boolean {
    return this.#at >= this.#page.length && !this.#isDone;
  }

  /** null after the last one. */
  get entry(): Entry | null {
    return this.#page[this.#at] ?? null;
  }

  step(): void {
    this.#at++;
  }

  async load(): Promise<void> {
    const next = await this.#pages.next();
    this.#isDone = next.done === true;
    [this.#page, this.#at] = [next.done ? [] : next.value, 0];
  }

  async close(): Promise<void> {
    await this.#pages.return?.();
  }
}
