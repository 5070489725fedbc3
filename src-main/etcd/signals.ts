import { Failure } from '../base/failure';
import type { Disposable } from '../base/lifecycle';

/** An abort controller that also follows the caller's signals, until it is disposed of. */
export interface LinkedAbort extends Disposable {
  readonly signal: AbortSignal;
  abort(): void;
}

/** The default reason, made once: every call ends with an abort, and a new error would record its stack each time. */
const ABORTED: unknown = AbortSignal.abort().reason;

/** Unlike `AbortSignal.any`, it can stop listening to a caller's signals that live on. */
export function linkedAbort(...outer: readonly (AbortSignal | undefined)[]): LinkedAbort {
  const controller = new AbortController();
  const abort = () => controller.abort(outer.find((signal) => signal?.aborted)?.reason);
  for (const signal of outer) signal?.addEventListener('abort', abort);
  if (outer.some((signal) => signal?.aborted)) abort();
  return {
    signal: controller.signal,
    abort: () => controller.abort(ABORTED),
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
