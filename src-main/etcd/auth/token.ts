import type { MessageInitShape } from '@bufbuild/protobuf';
import { RateLimiter } from '../../base/rate-limiter';
import { isFailure } from '../../base/failure';
import { waitAtMost } from '../../base/live';
import type { AuthenticateRequestSchema, AuthenticateResponse } from '../gen/auth_pb';
import { isAuthOff, SignIns } from './sign-ins';

/** Asks the member behind a channel for a token. */
export type Authenticate = (
  request: MessageInitShape<typeof AuthenticateRequestSchema>,
) => Promise<AuthenticateResponse>;

/** Provides the auth token for calls. etcd issues a token for a password, and identifies the user by it. */
export interface Tokens {
  readonly user: string | null;
  /** The token, requested at the first call; null without a user, or when the cluster has authentication off. */
  get(authenticate: Authenticate): Promise<string | null>;
  /** `token` was refused, so the next `get` requests another. False when a new token cannot help. */
  renew(token: string | null): boolean;
  /** What to use at an endpoint: these tokens, or its own after `separate`. */
  at(endpoint: string): Tokens;
  /**
   * Signs in at an endpoint, which has its own token from then on. Does nothing until 10 s after its last try. Fails as `get` does,
   * and then keeps the old token. A refused password leaves the endpoint without one, so that the next call reports it.
   */
  separate(endpoint: string, authenticate: Authenticate): Promise<void>;
  /** The connection to an endpoint was lost, so a restored cluster may answer next. */
  doubt(endpoint: string): void;
  /** True from `doubt` until `separate` succeeds there. */
  isDoubted(endpoint: string): boolean;
  /** Shared by all channels to that endpoint. */
  signInsAt(endpoint: string): SignIns;
}

export const noTokens: Tokens = {
  user: null,
  get: () => Promise.resolve(null),
  renew: () => false,
  at: () => noTokens,
  separate: () => Promise.resolve(),
  doubt: () => undefined,
  isDoubted: () => false,
  signInsAt: () => new SignIns(),
};

/** A password, or a function that gets it when it is needed. */
export type Password = string | (() => Promise<string>);

/**
 * How long to wait for another member's answer, whose token usually works for all. A hung member delays the others
 * no longer than this. On a slower link each member gets one sign-in, which its callers share: see `SignIns`. Milliseconds.
 */
const MAX_WAIT_MS = 500;
/** Each sign-in costs the cluster a password hash and a Raft entry. Milliseconds. */
const SEPARATE_AGAIN_MS = 10_000;

/**
 * The token of one user, shared by all channels of a connection, since each member accepts the others' tokens. A
 * member forgets a token after five minutes without use, or when it restarts; a new one is then requested.
 *
 * A simple token names a Raft index, and a member does not answer until it has reached that. After a restore, or in another cluster,
 * that can take for ever, so an endpoint can get its own token.
 */
export class UserTokens implements Tokens {
  readonly #password: Password;
  readonly #separate = new Map<string, UserTokens>();
  /** By endpoint: when `separate` may sign in again. */
  readonly #notBefore = new Map<string, number>();
  readonly #signIns = new Map<string, SignIns>();
  readonly #doubted = new Set<string>();
  /** A few lost connections in a row each get a sign-in at once: a restore can follow right after a restart. */
  readonly #losses = new RateLimiter(6, SEPARATE_AGAIN_MS);
  #token: { readonly value: string | null } | null = null;
  #asking: Promise<string | null> | null = null;

  constructor(
    readonly user: string,
    password: Password,
  ) {
    this.#password = password;
  }

  /** Fails with AUTH_FAILED for a wrong name or password, and as calls do. */
  async get(authenticate: Authenticate): Promise<string | null> {
    const until = performance.now() + MAX_WAIT_MS;
    // After a failure the first caller asks again, and the others go on waiting.
    while (!this.#token && this.#asking && performance.now() < until)
      await waitAtMost(this.#asking, until - performance.now());
    if (this.#token) return this.#token.value;
    // The previous request may have failed only because of its own member or caller.
    const asking = this.#ask(authenticate).finally(() => {
      if (this.#asking === asking) this.#asking = null;
    });
    this.#asking = asking;
    return asking;
  }

  renew(token: string | null): boolean {
    if (this.#token?.value === token) this.#token = null;
    return true;
  }

  at(endpoint: string): Tokens {
    return this.#separate.get(endpoint) ?? this;
  }

  async separate(endpoint: string, authenticate: Authenticate): Promise<void> {
    if (performance.now() < (this.#notBefore.get(endpoint) ?? 0)) return;
    this.#notBefore.set(endpoint, Infinity);
    const own = new UserTokens(this.user, this.#password);
    await own
      .#ask(authenticate)
      .catch((error: unknown) => {
        if (!isFailure(error) || error.code !== 'AUTH_FAILED') throw error;
      })
      .finally(() => this.#notBefore.set(endpoint, performance.now() + SEPARATE_AGAIN_MS));
    this.#separate.set(endpoint, own);
    this.#doubted.delete(endpoint);
  }

  doubt(endpoint: string): void {
    if (this.#doubted.has(endpoint)) return;
    this.#doubted.add(endpoint);
    if (this.#losses.spend() === 0) this.#notBefore.delete(endpoint);
  }

  isDoubted(endpoint: string): boolean {
    return this.#doubted.has(endpoint);
  }

  signInsAt(endpoint: string): SignIns {
    const signIns = this.#signIns.get(endpoint) ?? new SignIns();
    this.#signIns.set(endpoint, signIns);
    return signIns;
  }

  async #ask(authenticate: Authenticate): Promise<string | null> {
    const password = typeof this.#password === 'string' ? this.#password : await this.#password();
    const value = await authenticate({ name: this.user, password }).then(
      ({ token }) => token,
      (error: unknown) => {
        if (isFailure(error) && isAuthOff(error)) return null;
        throw error;
      },
    );
    this.#token = { value };
    return value;
  }
}
