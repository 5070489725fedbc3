import type { AttachedKey } from '@shared/contract/leases';
import type { Disposable } from '../base/lifecycle';
import { Listeners } from '../base/listeners';
import type { ListSource } from '../base/list';
import { pause } from '../base/live';
import { cooldownMs } from '../base/scheduling/backoff';
import { sortedInSlices } from '../base/scheduling/slices';
import type { ConnectionLeases } from './connection-leases';
import { failureOf } from '../base/failure';
import { countWait } from './schedule';
import { shownKey } from './tracked-lease';

/** The minimum interval between two requests; longer for many keys. Milliseconds. */
const AGAIN_MS = 2000;

/** The keys attached to a lease, in etcd's order, refreshed repeatedly. Empty when the lease is gone. */
export class AttachedKeys implements ListSource<AttachedKey> {
  readonly dropped = 0;
  readonly #leases: ConnectionLeases;
  readonly #id: bigint;
  readonly #listeners = new Listeners();
  readonly #end = new AbortController();
  #keys: readonly Uint8Array[];
  #version = 1;

  private constructor(leases: ConnectionLeases, id: bigint, keys: readonly Uint8Array[]) {
    this.#leases = leases;
    this.#id = id;
    this.#keys = keys;
    void this.#keepUp(this.#end.signal);
  }

  /** Requests the keys once. LEASE_NOT_FOUND, PERMISSION_DENIED when the user may not read them all. */
  static async open(leases: ConnectionLeases, id: bigint, signal?: AbortSignal): Promise<AttachedKeys> {
    return new AttachedKeys(leases, id, await ask(leases, id, signal));
  }

  get length(): number {
    return this.#keys.length;
  }

  get version(): number {
    return this.#version;
  }

  rows(from: number, to: number): readonly AttachedKey[] {
    return this.#keys.slice(Math.max(from, 0), Math.max(to, 0)).map(shownKey);
  }

  onChange(listener: () => void): Disposable {
    return this.#listeners.add(listener);
  }

  dispose(): void {
    this.#end.abort();
    this.#listeners.clear();
  }

  async #keepUp(signal: AbortSignal): Promise<void> {
    for (let tookMs = 0; ;) {
      await pause(Math.max(AGAIN_MS, countWait(this.#keys, 0) / 2, cooldownMs(tookMs)), signal);
      if (signal.aborted) return;
      const askedAt = performance.now();
      try {
        this.#take(await ask(this.#leases, this.#id, signal));
      } catch (error) {
        if (isAborted(signal)) return;
        // Any other failure may pass; keep what is known.
        if (failureOf(error).code === 'LEASE_NOT_FOUND') this.#take([]);
      }
      tookMs = performance.now() - askedAt;
    }
  }

  #take(keys: readonly Uint8Array[]): void {
    const before = this.#keys;
    const isSame =
      keys.length === before.length && keys.every((key, at) => Buffer.compare(key, before[at] ?? key) === 0);
    if (isSame) return;
    this.#keys = keys;
    this.#version++;
    this.#listeners.emit();
  }
}

/** etcd returns them unordered. */
async function ask(
  leases: ConnectionLeases,
  id: bigint,
  signal?: AbortSignal,
): Promise<readonly Uint8Array[]> {
  const askedAt = leases.clock();
  const { keys } = await leases.source.timeToLive(id, { keys: true, signal });
  leases.counted(id, keys, { askedAt, answeredAt: leases.clock() });
  return sortedInSlices(signal, keys, (a, b) => Buffer.compare(a, b));
}

/** A function, because the compiler would otherwise assume that the flag cannot change during an await. */
function isAborted(signal: AbortSignal): boolean {
  return signal.aborted;
}
