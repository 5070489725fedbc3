import { type Failure, isFailure } from '../../base/failure';
import { retryVerdictOf } from '../../etcd/retry-verdict';

/**
 * One change of the members, over all its attempts. A leader keeps a proposal that it could not commit, and commits it when the quorum
 * returns. So after an attempt without an answer, a refusal of the next one does not mean that nothing changes.
 */
export class Proposal {
  #isUnanswered = false;

  /** `unconfirmed` makes the failure that says so. */
  constructor(private readonly unconfirmed: (cause: Failure) => Failure) {}

  /** Waits for an attempt, and fails as it does. */
  async attempt<T>(call: Promise<T>): Promise<T> {
    try {
      return await call;
    } catch (error) {
      if (isFailure(error) && retryVerdictOf(error) === 'unclear') this.#isUnanswered = true;
      throw error;
    }
  }

  /** Throws what the user should hear when the change ends with `cause`. */
  readonly fail = (cause: unknown): never => {
    throw this.#isUnanswered && isFailure(cause) ? this.unconfirmed(cause) : cause;
  };
}
