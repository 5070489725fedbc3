import { type Disposable, toDisposable } from './lifecycle';
import type { Live } from './live';

/** A reference to a shared value. Dispose of it when done; disposing twice is harmless. */
export interface Held<T> extends Disposable {
  readonly value: T;
}

/**
 * A reference-counted value. It is created for the first user, and disposed of `lingerMs` after the last one, so that
 * it survives the reload of a window.
 */
export class RefCounted<T extends Disposable> implements Disposable {
  readonly #make: () => T;
  readonly #lingerMs: number;
  #value: T | null = null;
  #users = 0;
  #lingering: NodeJS.Timeout | undefined;
  #ended = false;

  /** `lingerMs` is in milliseconds; Infinity keeps it until this is disposed of. */
  constructor(make: () => T, lingerMs: number) {
    this.#make = make;
    this.#lingerMs = lingerMs;
  }

  /** The current value, without taking a reference; null when it does not exist now. */
  get value(): T | null {
    return this.#value;
  }

  /** Takes a reference. If `make` throws, throws the same and holds nothing. */
  hold(): Held<T> {
    const value = (this.#value ??= this.#make());
    clearTimeout(this.#lingering);
    this.#users++;
    let isHeld = true;
    const release = toDisposable(() => {
      if (!isHeld) return;
      isHeld = false;
      if (--this.#users === 0) this.#linger();
    });
    return { value, ...release };
  }

  /** Replaces the current value with a new one, if it is in use. */
  async renew(): Promise<void> {
    const old = this.#value;
    this.#value = this.#users > 0 ? this.#make() : null;
    await old?.dispose();
  }

  /** A state that is updated only while it has listeners: each listener holds a reference. */
  live<State>(read: () => State, onChange: (listener: () => void) => Disposable): Live<State> {
    return {
      get value() {
        return read();
      },
      onChange: (listener) => {
        const held = this.hold();
        const told = onChange(listener);
        return toDisposable(() => {
          void told.dispose();
          void held.dispose();
        });
      },
    };
  }

  async dispose(): Promise<void> {
    this.#ended = true;
    clearTimeout(this.#lingering);
    const value = this.#value;
    this.#value = null;
    await value?.dispose();
  }

  #linger(): void {
    if (this.#ended || this.#lingerMs === Infinity) return;
    this.#lingering = setTimeout(() => void this.renew(), this.#lingerMs);
    this.#lingering.unref();
  }
}
