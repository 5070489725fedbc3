import type { Disposable } from '../../base/lifecycle';
import { cancelled, unlessAborted } from './carrier';

/** A sign-in or a process that carries many connections. */
export interface Session extends Disposable {
  readonly isOpen: boolean;
}

/** Holds one session for all callers: opens it when it is needed, and again after it has ended. */
export class Reconnecting<S extends Session> implements Disposable {
  readonly #open: (signal: AbortSignal) => Promise<S>;
  readonly #lifetime = new AbortController();
  #session: S | null = null;
  #opening: Promise<S> | null = null;

  constructor(open: (signal: AbortSignal) => Promise<S>) {
    this.#open = open;
  }

  /** `signal` ends only this caller's wait. Fails as `open` does. */
  async get(signal: AbortSignal): Promise<S> {
    if (this.#lifetime.signal.aborted) throw cancelled();
    if (this.#session?.isOpen) return this.#session;
    this.#opening ??= this.#replace().finally(() => (this.#opening = null));
    return unlessAborted(this.#opening, signal);
  }

  /** Ends the current session. The next caller opens another. */
  async rest(): Promise<void> {
    await this.#session?.dispose();
  }

  async dispose(): Promise<void> {
    this.#lifetime.abort();
    await this.#opening?.catch(() => undefined);
    await this.#session?.dispose();
  }

  async #replace(): Promise<S> {
    await this.#session?.dispose();
    this.#session = null;
    return (this.#session = await this.#open(this.#lifetime.signal));
  }
}
