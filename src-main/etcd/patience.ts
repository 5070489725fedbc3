import { Failure } from '../base/failure';
import type { Disposable } from '../base/lifecycle';
import { orCancelled } from './signals';

/** Answers that are remembered: the fastest of them tells the round trip, without what a busy member adds. */
const REMEMBERED = 8;
/** A slower round trip counts as this one, unless the connection says that it must work. Milliseconds. */
const SLOWEST_MS = 3000;
/** Round trips until a first answer: TCP, TLS (two in version 1.2), the settings of HTTP/2, and the call itself. */
const TO_FIRST_ANSWER = 5;
/** The least time that a ping gets. Milliseconds. */
const PING_MS = 5000;
/** An SSH tunnel hands over whole packets of 32 kB, which take 3.3 s at 10 kB a second. Milliseconds. */
const TUNNEL_GAP_MS = 4500;
/**
 * How long a call may wait behind data that keeps arriving. etcd's largest value by default, 1.5 MiB, takes 157 s at 10 kB a second,
 * and a watch may be bringing it at the same time. Milliseconds.
 */
export const STRETCHED_MS = 360_000;

/**
 * How long an endpoint may take before something is wrong. Limits for fast links grow with the round trip that was
 * measured on this one, so that slow is not taken for dead, up to a point: a server that answers more and more slowly does
 * not stretch them for ever.
 */
export class Patience {
  #answers: readonly number[] = [];
  readonly #assumedMs: number;

  /** `assumedMs`: the round trip to reckon with until one was measured. */
  constructor(assumedMs = 0) {
    this.#assumedMs = assumedMs;
  }

  /** The round trip, in milliseconds; at most 3 s, or the assumed one. */
  get roundTripMs(): number {
    if (this.#answers.length === 0) return this.#assumedMs;
    return Math.min(...this.#answers, Math.max(this.#assumedMs, SLOWEST_MS));
  }

  /** An answer came this long after its call, in milliseconds. */
  heard(tookMs: number): void {
    this.#answers = [...this.#answers.slice(1 - REMEMBERED), tookMs];
  }

  /** The link takes this long now, however fast it was before. Milliseconds. */
  measured(tookMs: number): void {
    this.#answers = [tookMs];
  }

  /** How long to wait for an answer that shows how slow the link has become. Milliseconds. */
  get measuringMs(): number {
    return TO_FIRST_ANSWER * Math.max(this.#assumedMs, SLOWEST_MS);
  }

  /** How long a ping may take before its connection is ended. Milliseconds. */
  get pingMs(): number {
    return Math.max(PING_MS, 2 * this.#assumedMs);
  }

  /** The limit for an answer, over a connection that may have to be made first; `fastMs` for a link without delay. */
  answerMs(fastMs: number): number {
    return fastMs + TO_FIRST_ANSWER * this.roundTripMs;
  }

  /**
   * How long a silence proves nothing, because a tunnel may hold the data back. Only a remote endpoint that `isAlone` gets this
   * time; when there are others, it is better to ask one of them. Milliseconds.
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
export interface PatientChannel {
  readonly endpoint: string;
  readonly patience: Patience;
  whenIdle(periodMs: number, listener: () => void): Disposable;
}

/** When a wait ends; see `CallOptions`. */
export interface Deadline {
  readonly signal?: AbortSignal;
  readonly deadlineMs: number;
  readonly stretches?: boolean;
  /** The deadline counts from this time of `performance.now()`; from now when omitted. */
  readonly since?: number;
}

/** Waits for `promise` as a call on that channel would: fails with CANCELLED or DEADLINE_EXCEEDED. */
export async function inTime<T>(
  channel: PatientChannel,
  promise: Promise<T>,
  action: string,
  options: Deadline,
): Promise<T> {
  const { signal, deadlineMs, stretches, since = performance.now() } = options;
  let giveUp = (): void => undefined;
  const late = new Promise<never>((_, reject) => {
    giveUp = () =>
      reject(
        new Failure('DEADLINE_EXCEEDED', { endpoint: channel.endpoint, afterMs: Math.round(deadlineMs) }),
      );
  });
  const leftMs = Math.max(1, since + deadlineMs - performance.now());
  const timer = setTimeout(giveUp, stretches ? Math.max(leftMs, STRETCHED_MS) : leftMs);
  const waiting = stretches ? channel.whenIdle(leftMs, giveUp) : null;
  try {
    return await orCancelled(Promise.race([promise, late]), signal, action);
  } finally {
    clearTimeout(timer);
    void waiting?.dispose();
  }
}
