import { compact, deleteOperation, type Operation, putOperation, txn } from '../../../src-main/etcd/calls/kv';
import { grantLease, revokeLease } from '../../../src-main/etcd/calls/lease';
import type { EtcdClient } from '../../../src-main/etcd/client/client';

/** Longer than any test. Seconds. */
const TTL = 3600;
/** Keys of these parts share prefixes, and are prefixes of each other. */
const PARTS = ['a', 'b', '/', '\x00', '\xff'];

/** Makes the same keys, ranges and histories for the same seed. */
export class RandomHistory {
  #state: number;

  constructor(seed: number) {
    this.#state = seed * 7919;
  }

  below(limit: number): number {
    this.#state = (this.#state * 48_271) % 2_147_483_647;
    return this.#state % limit;
  }

  key(): Buffer {
    const parts = Array.from({ length: 1 + this.below(3) }, () => PARTS[this.below(PARTS.length)]);
    return Buffer.from(parts.join(''), 'latin1');
  }

  /** One key, all keys from one on, or those between two, which may be in the wrong order. */
  range(): { key: Uint8Array; rangeEnd: Uint8Array } {
    const ends = [new Uint8Array(), Uint8Array.of(0), this.key()];
    return { key: this.key(), rangeEnd: ends[this.below(ends.length)] ?? new Uint8Array() };
  }

  /** Puts, deletes, grants and revokes at random. Returns the last revision. */
  async write(client: EtcdClient, steps: number): Promise<bigint> {
    let [lease, revision] = [0n, 1n];
    for (let step = 0; step < steps; step++) {
      if (this.below(12) === 0) {
        if (lease !== 0n && this.below(2) === 0) await revokeLease(client, lease);
        lease = (await grantLease(client, { ttl: TTL + step })).id;
      }
      revision = (await txn(client, { success: this.#operations(lease) })).header?.revision ?? revision;
    }
    return revision;
  }

  /** As `write`, with a compaction at some revision of the first half. Returns that revision. */
  async writeAndCompact(client: EtcdClient, steps: number): Promise<bigint> {
    const revision = (await this.write(client, steps / 2)) - BigInt(this.below(steps / 10));
    await compact(client, { revision, physical: true });
    await this.write(client, steps / 2);
    return revision;
  }

  #operations(lease: bigint): Operation[] {
    if (this.below(20) === 0) return [deleteOperation(this.range())];
    const keys = new Set(Array.from({ length: 1 + this.below(5) }, () => this.key().toString('latin1')));
    return [...keys].map((text) => {
      const key = Buffer.from(text, 'latin1');
      if (this.below(4) === 0) return deleteOperation({ key });
      // Some values are empty, and some take several pages.
      const size = this.below(30) === 0 ? this.below(20_000) : this.below(200) * Math.min(this.below(8), 1);
      const value = Buffer.alloc(size, `${this.below(1000)} `);
      return putOperation({ key, value, lease: this.below(3) === 0 ? lease : 0n });
    });
  }
}
