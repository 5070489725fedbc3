import type { FailureValue } from '@shared/contract/base/failures';
import { mayHaveCost } from '@shared/contract/base/refusals';
import {
  computed,
  onScopeDispose,
  readonly,
  ref,
  type Ref,
  shallowReadonly,
  shallowRef,
  type ShallowRef,
  watch,
} from 'vue';
import { batchUpdate, endBatch, pacedUpdates } from './batch';
import { connection } from './engine';
import { failureOf, TransportLost } from './failure';
import { keepEqual } from './keep-equal';

export interface LiveState<T> {
  /** The latest state; null before the first. It is kept while `stale`. Parts that did not change stay the same objects. */
  readonly state: Readonly<ShallowRef<T | null>>;
  /** Why the stream is unavailable; null while it works. */
  readonly failure: Readonly<Ref<FailureValue | null>>;
  /** The error when the reason is not an expected failure but a bug. */
  readonly error: Readonly<ShallowRef<unknown>>;
  /** Whether `state` may be out of date: the stream is closed, or has sent nothing since it opened. */
  readonly stale: Readonly<Ref<boolean>>;
}

type Open<T> = (signal: AbortSignal) => Promise<AsyncIterable<T>>;

interface LiveOptions<T> {
  /** For states that change in bursts and take long to draw: see `batchUpdate`. The first value is shown at once. */
  readonly batched?: boolean;
  /** For states that other clients can make slow to draw again and again: see `pacedUpdates`. */
  readonly paced?: boolean;
  /** Whether a batched state is the last of its burst, so that it is shown without waiting for more. */
  readonly isOutcome?: (now: T, before: T) => boolean;
}

/** Wait before retrying a stream that failed for a reason other than the transport. Milliseconds. */
const RETRY_MS = 1000;
/** Opening a stream can make etcd send megabytes, so each bad answer in a row doubles that wait, up to this. Milliseconds. */
const LAST_RETRY_MS = 30_000;

/**
 * Follows a live state of the engine until the effect scope ends. Opens it at once, and again after a
 * reconnect or when the stream breaks.
 */
export function useLive<T>(open: Open<T>, options: LiveOptions<T> = {}): LiveState<T> {
  return useLiveOf(
    () => true,
    (_key, signal) => open(signal),
    options,
  );
}

/**
 * Follows a live state that depends on `key` (a cluster's id, a query). A different key (compared as JSON)
 * opens a new stream, and `state` is null until its first value. While the key is null, the stream is closed
 * and `state` is null.
 */
export function useLiveOf<K, T>(
  key: () => K | null,
  open: (key: K, signal: AbortSignal) => Promise<AsyncIterable<T>>,
  { batched = false, paced = false, isOutcome }: LiveOptions<T> = {},
): LiveState<T> {
  const state = shallowRef<T | null>(null);
  const error = shallowRef<unknown>(null);
  const stale = ref(true);
  let abort = new AbortController();
  watch(
    () => JSON.stringify(key()),
    () => {
      abort.abort();
      abort = new AbortController();
      state.value = null;
      error.value = null;
      stale.value = true;
      const now = key();
      if (now === null) return;
      const { signal } = abort;
      let latest: T | null = null;
      const pace = pacedUpdates();
      const show = (isStale: boolean, reason: unknown) => {
        const update = () => {
          if (signal.aborted) return;
          state.value = keepEqual(state.value, latest);
          error.value = reason;
          stale.value = isStale;
        };
        if (batched && state.value !== null) batchUpdate(state, update);
        else if (paced) pace(update);
        else update();
      };
      void followStream(() => open(now, signal), signal, {
        value: (value) => {
          if (latest !== null && isOutcome?.(value, latest)) endBatch();
          latest = value;
          show(false, null);
        },
        broken: (reason) => show(true, reason),
      });
    },
    { immediate: true },
  );
  onScopeDispose(() => abort.abort());
  return {
    state: shallowReadonly(state),
    error: shallowReadonly(error),
    failure: computed(() => failureOf(error.value)),
    stale: readonly(stale),
  };
}

/**
 * Opens a stream, and reopens it whenever it ends, until `signal` aborts. Calls `broken` with the reason;
 * null means a lost transport, which the window reports elsewhere.
 */
export async function followStream<T>(
  open: Open<T>,
  signal: AbortSignal,
  on: { value(value: T): void; broken(reason: unknown): void },
): Promise<void> {
  let waitMs = RETRY_MS;
  while (!signal.aborted) {
    try {
      await connection.opened(signal);
      for await (const value of await open(signal)) {
        if (isAborted(signal)) return;
        waitMs = RETRY_MS;
        on.value(value);
      }
      if (isAborted(signal)) return;
      on.broken(null);
    } catch (error) {
      if (isAborted(signal)) return;
      on.broken(error instanceof TransportLost ? null : error);
      if (error instanceof TransportLost) continue;
      const code = failureOf(error)?.code;
      if (code === 'VIEW_ONLY') return;
      waitMs = code && mayHaveCost(code) ? Math.min(2 * waitMs, LAST_RETRY_MS) : RETRY_MS;
    }
    await new Promise((resolve) => setTimeout(resolve, waitMs));
  }
}

/** Read through a function; otherwise the compiler assumes it cannot change during an await. */
function isAborted(signal: AbortSignal): boolean {
  return signal.aborted;
}
