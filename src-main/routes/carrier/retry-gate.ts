import { type Failure, isFailure } from '../../base/failure';

/** The first and the longest wait after a hop did not answer. Milliseconds. */
const [FIRST_MS, LAST_MS] = [100, 5000];
/**
 * The waits after a hop said no. fail2ban bans an address at its fifth refusal in ten minutes, and these allow four.
 * Milliseconds.
 */
const REFUSED_MS = [5000, 30_000, 180_000, 900_000] as const;

function isRefusal({ value }: Failure): boolean {
  if (value.code === 'ROUTE_PROGRAM_FAILED')
    return /Permission denied|Host key verification failed|authentication failures/.test(value.data.detail);
  return value.code.startsWith('SSH_') || value.code === 'PROXY_SIGN_IN_REQUIRED';
}

/** Keeps a route from trying a hop again too soon. Until then, it repeats the last failure. */
export class RetryGate {
  readonly #clock: () => number;
  #last: { readonly failure: Failure; readonly until: number } | null = null;
  #inputs = '';
  #refusals = 0;
  #misses = 0;

  /** `clock` is in milliseconds, monotonic. */
  constructor(clock: () => number = () => performance.now()) {
    this.#clock = clock;
  }

  /**
   * Runs `attempt`, unless it is too soon. `inputs` sums up what the user can change outside of Quorate, such as the keys
   * in the agent; a change allows a try at once.
   */
  async pass<T>(attempt: () => Promise<T>, inputs = ''): Promise<T> {
    if (inputs !== this.#inputs) this.reset();
    this.#inputs = inputs;
    if (this.#last && this.#clock() < this.#last.until) throw this.#last.failure;
    try {
      const result = await attempt();
      this.reset();
      return result;
    } catch (error) {
      if (isFailure(error) && error.code !== 'CANCELLED')
        this.#last = { failure: error, until: this.#clock() + this.#waitMs(error) };
      throw error;
    }
  }

  reset(): void {
    this.#last = null;
    this.#refusals = 0;
    this.#misses = 0;
  }

  #waitMs(failure: Failure): number {
    // Each try could bring the account closer to being locked.
    if (failure.code === 'ROUTE_PASSWORD_REFUSED') return Infinity;
    if (isRefusal(failure)) return REFUSED_MS[this.#refusals++] ?? REFUSED_MS[3];
    return Math.min(FIRST_MS * 2 ** this.#misses++, LAST_MS);
  }
}
