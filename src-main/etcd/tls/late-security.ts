import type { Failure } from '../../base/failure';
import type { Way } from '../way';
import type { TlsAttempt } from './diagnosis';
import type { Security } from './security';

/** Security whose certificates must first be fetched or decrypted. */
export class LateSecurity implements Security {
  readonly #open: () => Promise<Security>;
  #opening: Promise<Security> | null = null;
  #opened: Security | null = null;

  /** `open` is called at the first `load`, and again at the next one after it has failed. */
  constructor(open: () => Promise<Security>) {
    this.#open = open;
  }

  readonly load = async (): Promise<void> => {
    this.#opened ??= await (this.#opening ??= this.#open().finally(() => (this.#opening = null)));
  };

  /** null until the certificates are loaded. */
  get certificateUser(): string | null {
    return this.#opened?.certificateUser ?? null;
  }

  attempt(): TlsAttempt {
    if (!this.#opened) throw new Error('The certificates are not loaded yet.');
    return this.#opened.attempt();
  }

  explain(endpoint: string, failure: Failure, way?: Way, tryMs?: number): Promise<Failure> {
    return this.#opened?.explain(endpoint, failure, way, tryMs) ?? Promise.resolve(failure);
  }
}
