import type { ServiceError } from '@grpc/grpc-js';
import { Backoff } from '../../../base/scheduling/backoff';
import { neverConnected, ranOutOfTime } from '../../failures';

/**
 * The longest wait after a refused dial. It is short so that a restarted node is seen at once; on loopback a refusal
 * takes 0.2 ms. Milliseconds.
 */
export const REFUSED_REST_MS = 200;
/** A dial counts as hanging when it takes twice as long as the last refusal, plus this margin. Milliseconds. */
const REFUSAL_MARGIN_MS = 500;

/** Why the last dial of an endpoint failed, and how long to rest before the next one. */
export class FailedDials {
  readonly #backoff = new Backoff();
  /** Null when the last dial has not failed. */
  #failure: ServiceError | null = null;
  #begunAt = -Infinity;
  #failedAt = -Infinity;
  #tookMs = 0;
  #restMs = 0;

  get hasRested(): boolean {
    return performance.now() - this.#failedAt >= this.#restMs;
  }

  begin(): void {
    this.#begunAt = performance.now();
  }

  fail(): void {
    this.#failedAt = performance.now();
    this.#tookMs = this.#failedAt - this.#begunAt;
    this.#restMs = this.#backoff.next();
  }

  /** A later dial has succeeded. */
  forget(): void {
    this.#failure = null;
  }

  /** Takes the error of any call, because only calls tell how a dial has failed. */
  learn(error: Error): void {
    if (isRefusal(error)) this.#restMs = Math.min(this.#restMs, REFUSED_REST_MS);
  }

  /**
   * Why a call has failed. If it timed out during a dial, the previous dial's error is the better reason. But an old refusal
   * does not explain a dial that hangs: a starting etcd accepts connections long before it answers.
   */
  reasonOf(error: ServiceError, hasDialFailed: boolean): ServiceError {
    this.learn(error);
    if (hasDialFailed) this.#failure = error;
    const isDialling = ranOutOfTime(error) && neverConnected(error.details);
    if (!isDialling || !this.#failure) return error;
    const hangs = performance.now() - this.#begunAt > 2 * this.#tookMs + REFUSAL_MARGIN_MS;
    return hangs && isRefusal(this.#failure) ? error : this.#failure;
  }
}

function isRefusal({ message }: Error): boolean {
  return message.includes('ECONNREFUSED');
}
