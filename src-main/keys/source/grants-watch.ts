import { isDeepStrictEqual } from 'node:util';
import type { KeyRange } from '@shared/contract/keys';
import { Failure, isFailure } from '../../base/failure';
import { type Disposable, toDisposable } from '../../base/lifecycle';
import { pause } from '../../base/live';
import { Maintenance } from '../../etcd/gen/maintenance_pb';
import { saysNoSuchUser } from '../../etcd/tls/certificate-user';
import type { EtcdClient } from '../../etcd/client/client';
import { grantsOf, isRefusal } from '../../etcd/calls/grants';
import { listUsers } from '../../etcd/calls/users';

const LOOK_EVERY_MS = 4000;
/** A user with many roles is asked about less often, so that the Raft log grows by about two entries a second at most. */
const REST_PER_ROLE_MS = 500;
/** For so long an answer is shared: a listing that is refused asks just after the watch did. Milliseconds. */
const FRESH_MS = 1000;
/** The role root cannot be taken from this user while users are needed at all. */
const ALL_POWERFUL = 'root';

/** What is known of the ranges that a user may read. */
interface Asked {
  readonly user: string;
  /** Monotonic, in milliseconds. */
  readonly at: number;
  readonly read: Promise<readonly KeyRange[]>;
}

/** What a look found. */
interface Seen {
  readonly user: string;
  /** `all` while authentication is off; null when the user has too many roles to look at. */
  readonly read: readonly KeyRange[] | 'all' | null;
  /** The entries at which nothing had changed; null when that is not certain. */
  readonly entries: bigint | null;
}

/**
 * The ranges that the client's user may read, and whether that changes; etcd tells nobody. Each question about roles is an
 * entry in the Raft log, so while it follows them it only asks when the log has grown by more than changes of keys, which
 * a member tells for free. Where a user may not see that (etcd 3.5), it asks every 4 s.
 */
export class GrantsWatch {
  readonly #client: EtcdClient;
  #asked: Asked | null = null;
  /** How many roles were read since the last rest. */
  #rolesRead = 0;

  constructor(client: EtcdClient) {
    this.#client = client;
  }

  /** The ranges as they were at most a second ago. Fails as `grantsOf` does. */
  ask(user: string): Promise<readonly KeyRange[]> {
    const now = performance.now();
    if (this.#asked?.user !== user || now - this.#asked.at > FRESH_MS) {
      const read = grantsOf(this.#client, user).then((grants) => {
        this.#rolesRead = grants.roles;
        return grants.read;
      });
      this.#asked = { user, at: now, read };
    }
    return this.#asked.read;
  }

  /** Calls `changed` a few seconds after the user may read other keys than before; later for a user with many roles. */
  follow(changed: () => void): Disposable {
    const end = new AbortController();
    void this.#run(changed, end.signal);
    return toDisposable(() => end.abort());
  }

  async #run(changed: () => void, signal: AbortSignal): Promise<void> {
    let seen: Seen | null = null;
    while (!signal.aborted) {
      const { user } = this.#client;
      if (user !== null && user !== ALL_POWERFUL) {
        const before: Seen | null = seen;
        seen = await this.#look(user, before, signal).catch((error: unknown) => seenAfter(error, before));
        if (isAborted(signal)) return;
        if (before?.user === user && !isDeepStrictEqual(before.read, seen?.read)) changed();
      }
      const restMs = Math.max(LOOK_EVERY_MS, this.#rolesRead * REST_PER_ROLE_MS);
      this.#rolesRead = 0;
      await pause(restMs, signal);
    }
  }

  async #look(user: string, before: Seen | null, signal: AbortSignal): Promise<Seen> {
    const isKnown = before?.user === user;
    const isQuiet = isKnown && before.entries !== null && before.entries === (await this.#entries(signal));
    if (isQuiet) return before;
    const read = (await this.#isUnchecked(signal)) ? 'all' : await this.ask(user).catch(nullIfTooMany);
    // After a change, others may be under way: they are looked for again.
    const isSame = isKnown && isDeepStrictEqual(before.read, read);
    return { user, read, entries: isSame ? await this.#entries(signal).catch(() => null) : null };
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
  return isShutOut ? { ...before, read: [], entries: null } : before;
}

function nullIfTooMany(error: unknown): null {
  if (error instanceof Failure && error.code === 'TOO_MANY_GRANTS') return null;
  throw error;
}

/** A function, because the compiler would otherwise assume that the flag cannot change during an await. */
function isAborted(signal: AbortSignal): boolean {
  return signal.aborted;
}
