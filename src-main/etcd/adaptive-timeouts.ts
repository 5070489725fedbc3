import { Failure } from '../base/failure';
import type { Disposable } from '../base/lifecycle';
import { orCancelled } from './signals';

/** The number of samples. The fastest one is the round trip, without the delay that a busy member adds. */
const REMEMBERED = 8;
/** The cap on the measured round trip, unless the connection is configured with a longer one. Milliseconds. */
const SLOWEST_MS = 3000;
/** Round trips until a first answer: TCP, TLS (two in version 1.2), the settings of HTTP/2, and the call itself. */
const TO_FIRST_ANSWER = 5;
/** The minimum timeout of a ping. Milliseconds. */
const PING_MS = 5000;
/** An SSH tunnel hands over whole packets of 32 kB, which take 3.3 s at 10 kB a second. Milliseconds. */
const TUNNEL_GAP_MS = 4500;
/**
 * How long a call may wait behind data that keeps arriving. etcd's largest value by default, 1.5 MiB, takes 157 s at 10 kB a second,
 * and a watch may be bringing it at the same time. Milliseconds.
 */
export const MAX_EXTENDED_MS = 360_000;

/**
 * Timeouts for one endpoint. They grow with the measured round trip, so that a slow link is not mistaken for a dead
 * one. The round trip is capped, so they cannot grow without bound.
 */
export class AdaptiveTimeouts {
  #answers: readonly number[] = [];
  readonly #assumedMs: number;

  /** `assumedMs`: the round trip to assume until one is measured. */
  constructor(assumedMs = 0) {
    this.#assumedMs = assumedMs;
  }

  /** The round trip, in milliseconds; at most 3 s, or the assumed one. */
  get roundTripMs(): number {
    if (this.#answers.length === 0) return this.#assumedMs;
    return Math.min(...this.#answers, Math.max(this.#assumedMs, SLOWEST_MS));
  }

  /** Adds a sample: the time from a call to its answer, in milliseconds. */
  heard(tookMs: number): void {
    this.#answers = [...this.#answers.slice(1 - REMEMBERED), tookMs];
  }

  /** Replaces all samples with this one, after the link has slowed down. Milliseconds. */
  measured(tookMs: number): void {
    this.#answers = [tookMs];
  }

  /** The timeout of the call that measures a link that has slowed down. Milliseconds. */
  get measuringMs(): number {
    return TO_FIRST_ANSWER * Math.max(this.#assumedMs, SLOWEST_MS);
  }

  /** How long a ping may take before its connection is ended. Milliseconds. */
  get pingMs(): number {
    return Math.max(PING_MS, 2 * this.#assumedMs);
  }

  /** The timeout for an answer, including the time to connect. `fastMs` is the timeout on a link without delay. */
  answerMs(fastMs: number): number {
    return fastMs + TO_FIRST_ANSWER * this.roundTripMs;
  }

  /**
   * How long a tunnel may hold data back while the endpoint is healthy. Only a remote endpoint that `isAlone` gets this
   * time; with several endpoints it is better to ask another. Milliseconds.
   */
  gapMs(isAlone: boolean): number {
    return isAlone && this.#assumedMs > 0 ? TUNNEL_GAP_MS : 0;
  }

  /** The limit for a call that may have to be tried twice. */
  callMs(fastMs: number): number {
    return fastMs + 2 * TO_FIRST_ANSWER * this.roundTripMs;
  }
}

/** When data last moved to or from each endpoint, on any of a connection's channels. On a narrow link they all share one queue. */
export class Traffic {
  readonly #movedAt = new Map<string, number>();

  moved(endpoint: string): void {
    this.#movedAt.set(endpoint, performance.now());
  }

  /** Milliseconds. */
  silentMs(endpoint: string): number {
    return performance.now() - (this.#movedAt.get(endpoint) ?? -Infinity);
  }
}

/** What a wait needs to know of an `EtcdChannel`. */
export interface TimedChannel {
  readonly endpoint: string;
  readonly timeouts: AdaptiveTimeouts;
  whenIdle(periodMs: number, listener: () => void): Disposable;
}

/** When a wait ends; see `CallOptions`. */
export interface Deadline {
  readonly signal?: AbortSignal;
  readonly deadlineMs: number;
  readonly extendsDeadline?: boolean;
  /** The deadline counts from this time of `performance.now()`; from now when omitted. */
  readonly since?: number;
}

/** Waits for `promise` as a call on that channel would: fails with CANCELLED or DEADLINE_EXCEEDED. */
export async function withDeadline<T>(
  channel: TimedChannel,
  promise: Promise<T>,
  action: string,
  options: Deadline,
): Promise<T> {
  const { signal, deadlineMs, extendsDeadline, since = performance.now() } = options;
  let giveUp = (): void => undefined;
  const late = new Promise<never>((_, reject) => {
    giveUp = () =>
      reject(
        new Failure('DEADLINE_EXCEEDED', { endpoint: channel.endpoint, afterMs: Math.round(deadlineMs) }),
      );
  });
  const leftMs = Math.max(1, since + deadlineMs - performance.now());
  const timer = setTimeout(giveUp, extendsDeadline ? Math.max(leftMs, MAX_EXTENDED_MS) : leftMs);
  const waiting = extendsDeadline ? channel.whenIdle(leftMs, giveUp) : null;
  try {
    return await orCancelled(Promise.race([promise, late]), signal, action);
  } finally {
    clearTimeout(timer);
    void waiting?.dispose();
  }
}
