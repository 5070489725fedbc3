import { onScopeDispose, type Ref, ref, shallowRef, type ShallowRef } from 'vue';
import { clearAfterSignIn } from '../connection/saved';
import { WriteDeclined, isOtherCluster } from '../rpc/failure';
import { newSender, type Sender } from '../rpc/wire';
import { announceConflict, announceFailedWrite, announceFailure, type Write } from '../words/announce';

interface AttemptOptions {
  readonly isOpen?: () => boolean;
  /** Describes the write for a toast, because it can fail long after its dialog was closed. */
  readonly write?: Write;
}

interface Attempt {
  /** Whether an action is running. */
  readonly busy: Readonly<Ref<boolean>>;
  /** Why the last action failed, or any error the dialog set before it; null when there is none. */
  readonly error: ShallowRef<unknown>;
  /**
   * Runs `action` unless one is already running. Resolves when it has ended and never rejects. After OTHER_CLUSTER, `onOtherCluster`
   * reloads the dialog's data; it must not throw. A delete dialog clears its data instead, so a double click deletes nothing there.
   */
  readonly attempt: (action: () => Promise<void>, onOtherCluster?: () => unknown) => Promise<void>;
  /** Whether the dialog or page is no longer shown. */
  readonly isClosed: () => boolean;
  /** Call it when a guard refuses the write to this key, folder or lease. Only a closed dialog gets a toast. */
  readonly conflicted: (name: string) => void;
  /** Pass it with each write, and to `WriteCancel`. */
  readonly sender: Sender;
}

/**
 * What a dialog does when it is confirmed: one action at a time; an error stays until the next attempt. A dialog may be closed
 * meanwhile (unmounted, or `isOpen` is false): then a toast says why the action failed.
 */
export function useAttempt({ isOpen = () => true, write }: AttemptOptions = {}): Attempt {
  const busy = ref(false);
  const error = shallowRef<unknown>(null);
  let gone = false;
  onScopeDispose(() => (gone = true), true);
  const isClosed = () => gone || !isOpen();
  clearAfterSignIn(error);

  async function attempt(action: () => Promise<void>, onOtherCluster?: () => unknown): Promise<void> {
    if (busy.value) return;
    busy.value = true;
    error.value = null;
    try {
      await action();
    } catch (failure) {
      if (failure instanceof WriteDeclined) return;
      if (isOtherCluster(failure) && !isClosed()) await onOtherCluster?.();
      error.value = failure;
      if (!isClosed()) return;
      if (write) announceFailedWrite(failure, write);
      else announceFailure(failure);
    } finally {
      busy.value = false;
    }
  }

  function conflicted(name: string): void {
    if (isClosed()) announceConflict(name);
  }

  return { busy, error, attempt, isClosed, conflicted, sender: newSender() };
}
