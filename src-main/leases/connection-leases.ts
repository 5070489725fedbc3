import type { KeepAliveState, LeasesStatus } from '@shared/contract/leases';
import type { FailureValue } from '@shared/contract/base/failures';
import type { Disposable } from '../base/lifecycle';
import { Listeners } from '../base/listeners';
import type { Live } from '../base/live';
import { type Log, silentLog } from '../base/log';
import { RefCounted } from '../base/ref-counted';
import { hexId } from '../etcd/ids';
import { type Asked, renewedExpiry } from './expiry';
import { KeepAlive, type KeepAliveOptions } from './keep-alive';
import { LeaseTracker } from './lease-tracker';
import type { LeaseSource } from './source';

/** How long data is kept after the last window left, for one that comes back. Milliseconds. */
const LINGER_MS = 10_000;

/** The leases of one connection: their data while a window uses it, and those that are kept alive in any case. */
export class ConnectionLeases implements Disposable {
  readonly #keepAlives = new Map<bigint, KeepAlive>();
  readonly #listeners = new Listeners();
  readonly #tracker = new RefCounted(() => this.#open(), LINGER_MS);

  constructor(
    readonly source: LeaseSource,
    /** Milliseconds, monotonic. */
    readonly clock: () => number,
    /** Called once each time a first user arrives, when the leases were listed or could not be. */
    readonly listed: (failure: FailureValue | null) => void = () => undefined,
    readonly log: Log = silentLog,
  ) {}

  /** Keeps the data up to date until the result is disposed of. */
  hold(): { readonly tracker: LeaseTracker } & Disposable {
    const { value, ...held } = this.#tracker.hold();
    return { tracker: value.tracker, ...held };
  }

  /** The status; the leases are listed as long as it has listeners. */
  get status(): Live<LeasesStatus> {
    return this.#tracker.live(
      () => this.#status(),
      (listener) => this.onChange(listener),
    );
  }

  /** Calls `listener` when leases, or what keeps them alive, have changed. */
  onChange(listener: () => void): Disposable {
    return this.#listeners.add(listener);
  }

  keepAliveOf(id: bigint): KeepAliveState | null {
    return this.#keepAlives.get(id)?.state ?? null;
  }

  /** A lease was granted or renewed for its full `ttl`. */
  renewed(id: bigint, ttl: number, asked: Asked): void {
    this.#tracker.value?.tracker.hear(id, asked, renewedExpiry(ttl, asked), ttl);
  }

  /** The details have read the keys of a lease, so its row shows the same count. */
  counted(id: bigint, keys: readonly Uint8Array[], asked: Asked): void {
    this.#tracker.value?.tracker.hearKeys(id, keys, asked);
  }

  ended(id: bigint): void {
    this.#tracker.value?.tracker.hearEnd(id);
  }

  /** Keeps renewing a lease that was just renewed for `ttl` seconds. Calls `failed` when renewals begin to fail, and when they end. */
  keepAlive(
    id: bigint,
    { ttl, askedAt }: Pick<KeepAliveOptions, 'ttl' | 'askedAt'>,
    failed?: (state: Exclude<KeepAliveState, { kind: 'kept' }>) => void,
  ): void {
    this.#keepAlives.get(id)?.dispose();
    const { source, clock, log } = this;
    let kind: KeepAliveState['kind'] = 'kept';
    const keepAlive = new KeepAlive({
      source,
      id,
      ttl,
      askedAt,
      clock,
      renewed: (seconds, asked) => this.renewed(id, seconds, asked),
      changed: () => {
        const { state } = keepAlive;
        if (state.kind !== 'kept' && state.kind !== kind) failed?.(state);
        kind = state.kind;
        this.#changed();
      },
      log,
    });
    this.#keepAlives.set(id, keepAlive);
    this.#changed();
  }

  /** Whether any lease is being renewed. */
  get keepsAlive(): boolean {
    return [...this.#keepAlives.values()].some(({ state }) => state.kind !== 'ended');
  }

  stopKeepAlive(id: bigint): void {
    this.#keepAlives.get(id)?.dispose();
    if (this.#keepAlives.delete(id)) this.#changed();
  }

  async dispose(): Promise<void> {
    for (const keepAlive of this.#keepAlives.values()) keepAlive.dispose();
    this.#keepAlives.clear();
    await this.#tracker.dispose();
    this.#listeners.clear();
  }

  #status(): LeasesStatus {
    const tracker = this.#tracker.value?.tracker;
    return {
      ...(tracker?.status ?? {
        phase: { kind: 'loading' },
        count: 0,
        unread: 0,
        newLeaderAt: null,
        ranOut: [],
      }),
      keepAlives: [...this.#keepAlives].map(([id, { state }]) => ({ id: hexId(id), state })),
    };
  }

  #open() {
    const gone = (id: bigint) => this.#keepAlives.get(id)?.hurry();
    const tracker = new LeaseTracker({ source: this.source, clock: this.clock, gone });
    const changed = () => this.#changed();
    const first = tracker.phase.onChange(() => {
      const phase = tracker.phase.value;
      void first.dispose();
      this.listed(phase.kind === 'failing' ? phase.failure : null);
    });
    const told = [tracker.onChange(changed), tracker.phase.onChange(changed), first];
    const dispose = () => {
      for (const each of told) void each.dispose();
      tracker.dispose();
    };
    return { tracker, dispose };
  }

  #changed(): void {
    this.#listeners.emit();
  }
}
