import { Failure } from '../base/failure';
import type { Disposable } from '../base/lifecycle';
import { STRETCHED_MS } from './links/patience';

/** An abort controller that also follows the caller's signals, until it is disposed of. */
export interface LinkedAbort extends Disposable {
  readonly signal: AbortSignal;
  abort(): void;
}

/** Unlike `AbortSignal.any`, it can stop listening to a caller's signals that live on. */
export function linkedAbort(...outer: readonly (AbortSignal | undefined)[]): LinkedAbort {
  const controller = new AbortController();
  const abort = () => controller.abort(outer.find((signal) => signal?.aborted)?.reason);
  for (const signal of outer) signal?.addEventListener('abort', abort);
  if (outer.some((signal) => signal?.aborted)) abort();
  return {
    signal: controller.signal,
    abort: () => controller.abort(),
    dispose: () => {
      for (const signal of outer) signal?.removeEventListener('abort', abort);
    },
  };
}

/** `promise`, or CANCELLED as soon as `signal` aborts; the promise is then ignored. */
export function orCancelled<T>(
  promise: Promise<T>,
  signal: AbortSignal | undefined,
  action: string,
): Promise<T> {
  if (!signal) return promise;
  return new Promise((resolve, reject) => {
    const cancel = () => reject(new Failure('CANCELLED', { action }));
    if (signal.aborted) cancel();
    else signal.addEventListener('abort', cancel);
    promise.then(resolve, reject).finally(() => signal.removeEventListener('abort', cancel));
  });
}

/**
 * Waits for `promise` as a call on that channel would: fails with CANCELLED or DEADLINE_EXCEEDED. For the options see `CallOptions`.
 * The deadline counts from `since`, a time of `performance.now()`.
 */
export async function inTime<T>(
  channel: { readonly endpoint: string; whenIdle(periodMs: number, listener: () => void): Disposable },
  promise: Promise<T>,
  action: string,
  options: {
    readonly signal?: AbortSignal;
    readonly deadlineMs: number;
    readonly stretches?: boolean;
    readonly since?: number;
  },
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
