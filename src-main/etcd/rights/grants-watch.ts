import { isDeepStrictEqual } from 'node:util';
import type { KeyRange } from '@shared/contract/keys';
import type { Rights } from '@shared/contract/rights';
import { Failure, isFailure } from '../../base/failure';
import { type Disposable, DisposableStore } from '../../base/lifecycle';
import { derived, type Live, LiveValue, pause } from '../../base/live';
import { Maintenance } from '../gen/maintenance_pb';
import { saysNoSuchUser } from '../tls/certificate-user';
import type { EtcdClient } from '../client/client';
import { grantsOf, isRefusal } from '../calls/grants';
import { listUsers } from '../calls/users';
import { MAX_REPORTED_RANGES_KIB } from '../limits';
import { type Grants, kibOf } from '../ranges';

const LOOK_EVERY_MS = 4000;
/** A user with many roles is asked about less often, so that the Raft log grows by about two entries a second at most. */
const REST_PER_ROLE_MS = 500;
/** For so long an answer is shared: a listing that is refused asks just after the watch did. Milliseconds. */
const FRESH_MS = 1000;
/** The role root cannot be taken from this user while users are needed at all. */
const ALL_POWERFUL = 'root';

/** What is known of the ranges that a user may use. */
interface Asked {
  readonly user: string;
  /** Monotonic, in milliseconds. */
  readonly at: number;
  readonly grants: Promise<Grants>;
}

const EVERYTHING = { read: 'all', write: null } as const;

/** What a look found. */
interface Seen {
  readonly user: string | null;
  /** `all` for root and while authentication is off; null when the user has too many roles to look at. */
  readonly read: readonly KeyRange[] | 'all' | null;
  /** null when that is not known, or `read` is `all`. */
  readonly write: readonly KeyRange[] | null;
  /** The entries at which nothing had changed; null when that is not certain. */
  readonly entries: bigint | null;
}

/**
 * The ranges that the client's user may read and write, and whether that changes; etcd tells nobody. Each question about roles is an
 * entry in the Raft log, so while it follows them it only asks when the log has grown by more than changes of keys, which
 * a member tells for free. Where a user may not see that (etcd 3.5), it asks every 4 s.
 */
export class GrantsWatch {
  static readonly #ofClient = new WeakMap<EtcdClient, GrantsWatch>();
  readonly #client: EtcdClient;
  readonly #seen = new LiveValue<Seen | null>(null);
  #asked: Asked | null = null;
  /** How many roles were read since the last rest. */
  #rolesRead = 0;
  #holders = 0;
  #looking = new AbortController();

  private constructor(client: EtcdClient) {
    this.#client = client;
  }

  /** The one watch of a client, so that the cluster is asked once however many follow. */
  static of(client: EtcdClient): GrantsWatch {
    const watch = GrantsWatch.#ofClient.get(client) ?? new GrantsWatch(client);
    GrantsWatch.#ofClient.set(client, watch);
    return watch;
  }

  /** Current only while somebody holds the watch. */
  get rights(): Live<Rights> {
    return derived(this.#seen, rightsOf);
  }

  /** The ranges as they were at most a second ago. Fails as `grantsOf` does. */
  ask(user: string): Promise<Grants> {
    const now = performance.now();
    if (this.#asked?.user !== user || now - this.#asked.at > FRESH_MS) {
      const grants = grantsOf(this.#client, user).then((found) => {
        this.#rolesRead = found.roles;
        return found;
      });
      this.#asked = { user, at: now, grants };
    }
    return this.#asked.grants;
  }

  /** Keeps looking until the last holder lets go. */
  hold(): DisposableStore {
    const held = new DisposableStore();
    if (this.#holders++ === 0) this.#restart();
    held.defer(() => {
      if (--this.#holders === 0) this.#looking.abort();
    });
    let { user } = this.#client;
    held.add(
      this.#client.onReconnect(() => {
        if (user !== this.#client.user) this.#restart();
        user = this.#client.user;
      }),
    );
    return held;
  }

  /** Calls `changed` a few seconds after the user may read other keys than before; later for a user with many roles. */
  follow(changed: () => void): Disposable {
    const held = this.hold();
    let last = this.#seen.value;
    held.add(
      this.#seen.onChange(() => {
        const [before, now] = [last, this.#seen.value];
        last = now;
        if (before && before.user === now?.user && !isDeepStrictEqual(before.read, now.read)) changed();
      }),
    );
    return held;
  }

  #restart(): void {
    this.#looking.abort();
    this.#looking = new AbortController();
    this.#seen.value = null;
    void this.#run(this.#looking.signal);
  }

  async #run(signal: AbortSignal): Promise<void> {
    while (!signal.aborted) {
      const before = this.#seen.value;
      const seen = await this.#look(before, signal).catch((error: unknown) => seenAfter(error, before));
      if (isAborted(signal)) return;
      if (!isDeepStrictEqual(before, seen)) this.#seen.value = seen;
      const restMs = Math.max(LOOK_EVERY_MS, this.#rolesRead * REST_PER_ROLE_MS);
      this.#rolesRead = 0;
      await pause(restMs, signal);
    }
  }

  async #look(before: Seen | null, signal: AbortSignal): Promise<Seen> {
    const { user } = this.#client;
    if (user === null || user === ALL_POWERFUL) return { user, ...EVERYTHING, entries: null };
    const isKnown = before?.user === user;
    const isQuiet = isKnown && before.entries !== null && before.entries === (await this.#entries(signal));
    if (isQuiet) return before;
    const { read, write } = (await this.#isUnchecked(signal))
      ? EVERYTHING
      : await this.ask(user).catch(unknownIfTooMany);
    // After a change, others may be under way: they are looked for again.
    const isSame = isKnown && isDeepStrictEqual([before.read, before.write], [read, write]);
    return { user, read, write, entries: isSame ? await this.#entries(signal).catch(() => null) : null };
  }

  /** Whether authentication is off, or the user may do everything: nobody else may list the users. */
  async #isUnchecked(signal: AbortSignal): Promise<boolean> {
    try {
      await listUsers(this.#client, { signal });
      return true;
    } catch (error) {
      if (isRefusal(error)) return false;
      throw error;
    }
  }

  /** How many entries of the Raft log did not change any key. */
  async #entries(signal: AbortSignal): Promise<bigint> {
    const { raftIndex, header } = await this.#client.call(Maintenance.method.status, {}, { signal });
    return raftIndex - (header?.revision ?? 0n);
  }
}

/** A user whom etcd no longer accepts may read nothing. A member that cannot be asked now is asked at the next look. */
function seenAfter(error: unknown, before: Seen | null): Seen | null {
  if (before === null || !isFailure(error)) return before;
  const isShutOut = ['AUTH_FAILED', 'CERTIFICATE_USER_UNKNOWN'].includes(error.code) || saysNoSuchUser(error);
  return isShutOut ? { ...before, read: [], write: null, entries: null } : before;
}

function rightsOf(seen: Seen | null): Rights {
  if (seen === null) return { kind: 'unknown' };
  const { user, read, write } = seen;
  if (user === null || read === 'all') return { kind: 'all' };
  return {
    kind: 'limited',
    user,
    write: write && kibOf(write) <= MAX_REPORTED_RANGES_KIB ? [...write] : null,
  };
}

function unknownIfTooMany(error: unknown): Pick<Seen, 'read' | 'write'> {
  if (error instanceof Failure && error.code === 'TOO_MANY_GRANTS') return { read: null, write: null };
  throw error;
}

/** A function, because the compiler would otherwise assume that the flag cannot change during an await. */
function isAborted(signal: AbortSignal): boolean {
  return signal.aborted;
}
