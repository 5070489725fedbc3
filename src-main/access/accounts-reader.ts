import { isDeepStrictEqual } from 'node:util';
import type { AccessState, Accounts } from '@shared/contract/access';
import { isAccessDenied } from '@shared/contract/base/refusals';
import { failureOf } from '../base/failure';
import { type Disposable, DisposableStore, toDisposable } from '../base/lifecycle';
import { type Live, LiveValue } from '../base/live';
import type { EtcdClient } from '../etcd/client/client';
import { asReadFrom } from '../etcd/expected-cluster';
import { type AuthStatus, authStatusOf } from '../etcd/accounts/auth-status';
import { type Listing, type Names, readAgain, readAll } from '../etcd/accounts/read-accounts';

/** Without a revision, everything is read again so seldom that the Raft log grows by two entries a second at most. */
const REST_PER_NAME_MS = 500;

/** The users and roles of one connection. etcd cannot watch them, so they are read again when its revision of them has changed. */
export class AccountsReader implements Disposable {
  readonly #client: EtcdClient;
  readonly #state = new LiveValue<AccessState>({ accounts: null, failure: null });
  readonly #ended = new AbortController();
  /** The revision that the accounts are known to include. */
  #revision: bigint | null = null;
  /** When everything was last read. Monotonic, in milliseconds. */
  #readAt = -Infinity;
  #queue = Promise.resolve();
  #queued = 0;

  constructor(client: EtcdClient) {
    this.#client = client;
  }

  get state(): Live<AccessState> {
    return this.#state;
  }

  /** Looks for changes now and every `everyMs`, until the result is disposed of. */
  follow(everyMs: number): Disposable {
    const store = new DisposableStore();
    const look = () => void this.#inTurn(() => this.#look(everyMs));
    const lookIfIdle = () => (this.#queued === 0 ? look() : undefined);
    const timer = setInterval(lookIfIdle, everyMs);
    store.add(toDisposable(() => clearInterval(timer)));
    store.add(this.#client.onRedirect(look));
    lookIfIdle();
    return store;
  }

  /** Reads everything. Never fails: see `state`. */
  refresh(): Promise<void> {
    return this.#inTurn(async () => this.#readAll(await this.#status()));
  }

  /** Takes in `count` changes of our own to these users and roles. Reads the others only if somebody else changed some. Never fails. */
  update(names: Names, count: number): Promise<void> {
    return this.#inTurn(async () => {
      const status = await this.#status();
      const known = this.#current();
      // A look may have read the changes already.
      if (known?.isAuthEnabled === status.enabled && this.#isAt(status)) return;
      const expected = this.#revision === null ? null : this.#revision + BigInt(count);
      const isOwnRights = known?.self && names.users.has(known.self);
      if (!known?.isComplete || isOwnRights || status.revision !== expected) await this.#readAll(status);
      else this.#publish(status, await readAgain(this.#client, known, names, this.#ended.signal));
    });
  }

  dispose(): void {
    this.#ended.abort();
  }

  async #look(everyMs: number): Promise<void> {
    const known = this.#current();
    if (known && this.#revision === null) {
      const restMs = Math.max(everyMs / 2, (known.users.length + known.roles.length) * REST_PER_NAME_MS);
      if (performance.now() - this.#readAt < restMs && this.#state.value.failure === null) return;
    }
    const status = await this.#status();
    // The answer may have shown another cluster.
    const kept = this.#current();
    if (kept?.isAuthEnabled === status.enabled && this.#isAt(status)) this.#publish(status, kept);
    else await this.#readAll(status);
  }

  #isAt({ revision }: AuthStatus): boolean {
    return revision !== null && revision === this.#revision;
  }

  #status(): Promise<AuthStatus> {
    return authStatusOf(this.#client, this.#ended.signal);
  }

  /** The status comes from before the read, so a change during the read is found at the next look. */
  async #readAll(status: AuthStatus): Promise<void> {
    const viewpoint = this.#viewpoint();
    const listing = await readAll(this.#client, this.#ended.signal);
    this.#readAt = performance.now();
    this.#publish(status, { ...listing, ...viewpoint });
  }

  /** Who reads, and where. */
  #viewpoint(): Pick<Accounts, 'self' | 'namespace' | 'from'> {
    const { user, namespace, lineage } = this.#client;
    return { self: user, namespace, from: asReadFrom(lineage.present) };
  }

  /** The accounts, unless they were read as another user or from another cluster. */
  #current(): Accounts | null {
    const { accounts } = this.#state.value;
    return accounts && isDeepStrictEqual(accounts, { ...accounts, ...this.#viewpoint() }) ? accounts : null;
  }

  #publish({ enabled, revision }: AuthStatus, listing: Listing): void {
    this.#revision = revision;
    this.#set({ accounts: { ...this.#viewpoint(), ...listing, isAuthEnabled: enabled }, failure: null });
  }

  #set(state: AccessState): void {
    if (!isDeepStrictEqual(state, this.#state.value)) this.#state.value = state;
  }

  #inTurn(read: () => Promise<void>): Promise<void> {
    this.#queued++;
    this.#queue = this.#queue
      .then(read)
      .catch((error: unknown) => {
        const failure = failureOf(error);
        // A reconnect cancels the calls under way, and another look follows it.
        if (failure.code === 'CANCELLED') this.#readAt = -Infinity;
        else this.#set({ accounts: isAccessDenied(failure.code) ? null : this.#current(), failure });
      })
      .finally(() => this.#queued--);
    return this.#queue;
  }
}
