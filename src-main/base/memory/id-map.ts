import { randomBytes } from 'node:crypto';

const SALT = randomBytes(8).readBigUInt64LE() >> 1n;

/**
 * A map for 64-bit IDs that others may choose, such as those of leases. V8 hashes a bigint without a seed, so in a plain `Map` chosen IDs
 * all collide: 50,000 of them took 21 s to list. Here they are mixed with a secret first.
 */
export class IdMap<T> implements Iterable<readonly [bigint, T]> {
  readonly #items = new Map<bigint, T>();

  get size(): number {
    return this.#items.size;
  }

  has(id: bigint): boolean {
    return this.#items.has(id ^ SALT);
  }

  get(id: bigint): T | undefined {
    return this.#items.get(id ^ SALT);
  }

  set(id: bigint, item: T): void {
    this.#items.set(id ^ SALT, item);
  }

  delete(id: bigint): void {
    this.#items.delete(id ^ SALT);
  }

  values(): IterableIterator<T> {
    return this.#items.values();
  }

  *[Symbol.iterator](): Iterator<readonly [bigint, T]> {
    for (const [salted, item] of this.#items) yield [salted ^ SALT, item];
  }
}
