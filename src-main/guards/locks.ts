import { isDeepStrictEqual } from 'node:util';
import type { ConnectionRef } from '@shared/contract/base/connection-ref';
import type { ConnectionAccess } from '@shared/contract/connections';
import { type GuardsState, UNLOCK_MINUTES, unlockedAccess } from '@shared/contract/guards';
import { Failure } from '../base/failure';
import { type Disposable, DisposableStore } from '../base/lifecycle';
import { Listeners } from '../base/listeners';
import { derived, type Live } from '../base/live';
import type { RemoteConnections } from '../connections/remotes';

type Remotes = Pick<RemoteConnections, 'recordOf' | 'originOf' | 'isSnapshot' | 'state'>;

/** A timer stands still while the machine sleeps, so the clock is read again and again instead. Milliseconds. */
const LOOK_MS = 1000;

interface Unlock {
  readonly until: number;
  /** What was unlocked. An edit that leads elsewhere, or changes the access, locks it again. */
  readonly settings: unknown;
}

/** Which connections are unlocked. It also reports a change of a connection's access. */
export class Locks implements Live<GuardsState>, Disposable {
  readonly #unlocks = new Map<string, Unlock>();
  readonly #listeners = new Listeners();
  readonly #parts = new DisposableStore();
  #timer: NodeJS.Timeout | undefined;

  constructor(private readonly remotes: Remotes) {
    this.#parts.add(remotes.state.onChange(() => this.#publish()));
    this.#parts.defer(() => clearInterval(this.#timer));
  }

  get value(): GuardsState {
    return { unlocked: [...this.#unlocks].map(([id, { until }]) => ({ id, until })) };
  }

  onChange(listener: () => void): Disposable {
    return this.#listeners.add(listener);
  }

  /** An unsaved copy of a connection shares its lock. */
  isUnlocked(id: string): boolean {
    const unlock = this.#unlocks.get(this.remotes.originOf(id));
    return unlock !== undefined && Date.now() < unlock.until;
  }

  /** What a connection acts as now. */
  accessOf(connection: ConnectionRef): ConnectionAccess {
    if (connection.kind === 'local') return 'read-write';
    const access = this.remotes.recordOf(connection.id)?.access ?? 'read-write';
    return this.isUnlocked(connection.id) ? unlockedAccess(access) : access;
  }

  /**
   * Whether a connection has a lock that is closed, for something that keeps today's endpoints. If it has a lock now, that stays closed
   * once the connection is deleted or leads elsewhere.
   */
  closed(id: string): Live<boolean> {
    const [hadLock, place] = [this.#hasLock(id), this.#placeOf(id)];
    return derived(this, () =>
      isDeepStrictEqual(place, this.#placeOf(id)) ? this.#hasLock(id) && !this.isUnlocked(id) : hadLock,
    );
  }

  /** See `guards.unlock` in the contract. */
  unlock(connection: ConnectionRef): void {
    if (connection.kind === 'local') return;
    const { id } = connection;
    if (!this.remotes.recordOf(id)) throw new Failure('NOT_FOUND', { what: 'connection', name: id });
    if (!this.#hasLock(id) || this.remotes.isSnapshot(id)) return;
    const origin = this.remotes.originOf(id);
    this.#unlocks.set(origin, {
      until: Date.now() + UNLOCK_MINUTES * 60_000,
      settings: this.#settingsOf(origin),
    });
    this.#publish();
  }

  lock(connection: ConnectionRef): void {
    if (connection.kind === 'remote' && this.#unlocks.delete(this.remotes.originOf(connection.id)))
      this.#publish();
  }

  dispose(): Promise<void> {
    return this.#parts.dispose();
  }

  #hasLock(id: string): boolean {
    return (this.remotes.recordOf(id)?.access ?? 'read-write') !== 'read-write';
  }

  #placeOf(id: string): unknown {
    const record = this.remotes.recordOf(id);
    return record && [record.endpoints, record.route];
  }

  #settingsOf(id: string): unknown {
    const record = this.remotes.recordOf(id);
    return [this.#placeOf(id), record?.access, record?.namespace];
  }

  #publish(): void {
    for (const [id, { settings }] of this.#unlocks)
      if (!this.isUnlocked(id) || !isDeepStrictEqual(settings, this.#settingsOf(id)))
        this.#unlocks.delete(id);
    clearInterval(this.#timer);
    if (this.#unlocks.size > 0) this.#timer = setInterval(() => this.#expire(), LOOK_MS).unref();
    this.#listeners.emit();
  }

  #expire(): void {
    if ([...this.#unlocks.keys()].some((id) => !this.isUnlocked(id))) this.#publish();
  }
}
