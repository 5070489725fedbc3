import { onScopeDispose, type Ref, ref, shallowReactive, shallowRef, type ShallowRef } from 'vue';
import { newSender, type Sender } from './wire';

interface Attempt {
  /** Whether an action is running. */
  readonly busy: Readonly<Ref<boolean>>;
  /** Why the last action failed, or any error the dialog set before it; null when there is none. */
  readonly error: ShallowRef<unknown>;
  /** Runs `action` unless one is already running. Resolves when it has ended and never rejects. */
  readonly attempt: (action: () => Promise<void>) => Promise<void>;
  /** Whether the dialog or page is no longer shown. */
  readonly isClosed: () => boolean;
  /** Pass it with each write, and to `WriteCancel`. */
  readonly sender: Sender;
}

/**
 * What a dialog does when it is confirmed: one action at a time; an error stays until the next attempt. A dialog may be closed
 * meanwhile (unmounted, or `isOpen` is false): then `announce` tells why the action failed.
 */
export function useAttempt(announce: (failure: unknown) => void, isOpen = () => true): Attempt {
  const busy = ref(false);
  const error = shallowRef<unknown>(null);
  let gone = false;
  onScopeDispose(() => (gone = true), true);
  const isClosed = () => gone || !isOpen();

  async function attempt(action: () => Promise<void>): Promise<void> {
    if (busy.value) return;
    busy.value = true;
    error.value = null;
    try {
      await action();
    } catch (failure) {
      error.value = failure;
      if (isClosed()) announce(failure);
    } finally {
      busy.value = false;
    }
  }

  return { busy, error, attempt, isClosed, sender: newSender() };
}

/** Calls that are under way, each with an ID by which the user can cancel it. Several may share an ID. */
export function cancellableCalls() {
  const underWay = shallowReactive(new Map<AbortController, string>());
  const callsOf = (id: string) => [...underWay.keys()].filter((abort) => underWay.get(abort) === id);

  /** Null when the call was cancelled. A write that was already sent may still succeed. */
  async function run<T>(id: string, call: (signal: AbortSignal) => Promise<T>): Promise<T | null> {
    const abort = new AbortController();
    underWay.set(abort, id);
    try {
      return await call(abort.signal);
    } catch (error) {
      if (abort.signal.aborted) return null;
      throw error;
    } finally {
      underWay.delete(abort);
    }
  }

  return {
    run,
    has: (id: string) => callsOf(id).length > 0,
    cancel: (id: string) => callsOf(id).forEach((abort) => abort.abort()),
  };
}
