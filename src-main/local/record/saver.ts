import { errorText } from '../../base/failure';

/** Milliseconds. */
const AGAIN_MS = 5000;

interface SaveTarget {
  readonly write: () => Promise<void>;
  /** Whether the file now belongs to the next app, so that `keepSaved` must leave it alone. */
  readonly isClosed: () => boolean;
  /** Hears why the writes of `keepSaved` fail, once for each reason in a row, and null when they work again. */
  readonly changed: (error: unknown) => void;
}

/** Saves one thing, never twice at once; changes made during a write go into the next one. */
export class Saver {
  readonly #target: SaveTarget;
  #current: Promise<void> = Promise.resolve();
  #next: Promise<void> | null = null;
  #again: NodeJS.Timeout | undefined;
  #reason: string | null = null;

  constructor(target: SaveTarget) {
    this.#target = target;
  }

  /** Resolves when everything up to this call is written; rejects when that write failed. */
  save(): Promise<void> {
    this.#next ??= this.#current
      .catch(() => undefined)
      .then(() => {
        this.#next = null;
        this.#current = this.#target.write();
        return this.#current;
      });
    return this.#next;
  }

  /** As `save`, for an action that must go on in any case. A write that fails is repeated every few seconds. */
  async keepSaved(): Promise<void> {
    if (this.#target.isClosed()) return;
    await this.save().then(
      () => this.#tell(null),
      (error: unknown) => {
        clearTimeout(this.#again);
        this.#again = setTimeout(() => void this.keepSaved(), AGAIN_MS).unref();
        this.#tell(error);
      },
    );
  }

  #tell(error: unknown): void {
    const reason = error === null ? null : errorText(error);
    if (reason === this.#reason) return;
    this.#reason = reason;
    this.#target.changed(error);
  }
}
