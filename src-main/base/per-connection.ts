import type { ConnectionRef } from '@shared/contract/base/connection-ref';
import type { Disposable } from './lifecycle';
import { type Held, RefCounted } from './ref-counted';

/** A user who slides through the past visits many revisions, and seldom returns to one. Milliseconds. */
const PINNED_LINGER_MS = 1000;

/** One item for each connection, shared by all who use it and disposed of with its connection. */
export class PerConnection<T extends Disposable> implements Disposable {
  readonly #make: (connection: ConnectionRef) => T;
  readonly #lingerMs: number;
  readonly #kept = new Map<string, { readonly connection: ConnectionRef; readonly shared: RefCounted<T> }>();

  /** `make` may throw, for example NOT_FOUND. For `lingerMs` see `RefCounted`. */
  constructor(make: (connection: ConnectionRef) => T, lingerMs: number) {
    this.#make = make;
    this.#lingerMs = lingerMs;
  }

  /** Throws what `make` throws. */
  hold(connection: ConnectionRef): Held<T> {
    return this.#of(connection).hold();
  }

  /** Keeps the item until its connection is gone. Throws what `make` throws. */
  get(connection: ConnectionRef): T {
    const shared = this.#of(connection);
    return shared.value ?? shared.hold().value;
  }

  /** The item, if it exists now. */
  find(connection: ConnectionRef): T | null {
    return this.#kept.get(JSON.stringify(connection))?.shared.value ?? null;
  }

  /** Disposes of the items of connections that are gone. */
  async retain(isThere: (connection: ConnectionRef) => boolean): Promise<void> {
    const gone = [...this.#kept].filter(([, { connection }]) => !isThere(connection));
    for (const [name] of gone) this.#kept.delete(name);
    await Promise.all(gone.map(([, { shared }]) => shared.dispose()));
  }

  dispose(): Promise<void> {
    return this.retain(() => false);
  }

  #of(connection: ConnectionRef): RefCounted<T> {
    const name = JSON.stringify(connection);
    const lingerMs = connection.at === undefined ? this.#lingerMs : PINNED_LINGER_MS;
    const kept = this.#kept.get(name) ?? {
      connection,
      shared: new RefCounted(() => this.#make(connection), lingerMs),
    };
    this.#kept.set(name, kept);
    return kept.shared;
  }
}
