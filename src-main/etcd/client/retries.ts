import type { Failure } from '../../base/failure';
import type { Log } from '../../base/log';

/**
 * Logs when calls of a client begin to be retried, and when one succeeds again. Without a leader there are hundreds of
 * retries a minute, and each alone says nothing new.
 */
export class Retries {
  readonly #log: Log;
  #count = 0;

  constructor(log: Log) {
    this.#log = log;
  }

  /** A call that failed is about to be tried again. */
  again(action: string, failure: Failure): void {
    if (this.#count === 0) this.#log.info('calls are retried', { action, ...failure.value });
    this.#count++;
  }

  /** A call succeeded. */
  succeeded(action: string): void {
    if (this.#count > 0) this.#log.info('calls succeed again', { action, retries: this.#count });
    this.#count = 0;
  }
}
