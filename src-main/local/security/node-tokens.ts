import { isFailure } from '../../base/failure';
import type { SignIns } from '../../etcd/auth/sign-ins';
import { type Authenticate, noTokens, type Tokens, UserTokens } from '../../etcd/auth/token';
import type { User } from './user-file';

interface Around {
  /** Signs in at a voter, for a learner, which signs nobody in. */
  readonly atVoter: Authenticate;
  /** Called when a member has refused the password. */
  readonly refused: () => void;
}

/**
 * The tokens of a local cluster's user, for all channels of the engine. Each node has its own, which lasts as long as its process.
 * So a node that is cut off still answers: it would wait for ever at a token that the others issued after the cut.
 *
 * Once a member has refused the password, calls go without a user, and fail with AUTH_REQUIRED.
 */
export class NodeTokens implements Tokens {
  readonly #around: Around;
  #user: User | null;
  readonly #byNode = new Map<string, UserTokens>();

  constructor(user: User | null, around: Around) {
    this.#user = user;
    this.#around = around;
  }

  get user(): string | null {
    return this.#user?.name ?? null;
  }

  /** Calls are those of that user from now on. */
  use(user: User | null): void {
    this.#user = user;
    this.#byNode.clear();
  }

  /** Call this when a node gets a new process, which may have other data. */
  forget(endpoint: string): void {
    this.#byNode.delete(endpoint);
  }

  at(endpoint: string): Tokens {
    const user = this.#user;
    if (!user) return noTokens;
    const own = this.#byNode.get(endpoint) ?? new UserTokens(user.name, user.password);
    this.#byNode.set(endpoint, own);
    return {
      ...noTokens,
      user: user.name,
      get: (authenticate) => this.#token(user, own, authenticate),
      renew: (token) => own.renew(token),
      signInsAt: () => own.signInsAt(endpoint),
    };
  }

  signInsAt(endpoint: string): SignIns {
    return this.at(endpoint).signInsAt(endpoint);
  }

  // No token is shared, so none has to be separated from the others.
  readonly get: Tokens['get'] = () => Promise.resolve(null);
  readonly renew: Tokens['renew'] = () => false;
  readonly separate: Tokens['separate'] = () => Promise.resolve();
  readonly doubt: Tokens['doubt'] = () => undefined;
  readonly isDoubted: Tokens['isDoubted'] = () => false;

  async #token(user: User, own: UserTokens, authenticate: Authenticate): Promise<string | null> {
    const hereOrAtVoter: Authenticate = (request) =>
      authenticate(request).catch((error: unknown) => {
        if (isFailure(error) && error.code === 'LEARNER') return this.#around.atVoter(request);
        throw error;
      });
    try {
      return await own.get(hereOrAtVoter);
    } catch (error) {
      if (!isFailure(error) || error.code !== 'AUTH_FAILED') throw error;
      // The user may have given the new password meanwhile.
      if (this.#user === user) this.#around.refused();
      return null;
    }
  }
}
