import { isAccessDenied } from '@shared/contract/base/refusals';
import { ref, type ShallowRef, watch } from 'vue';
import { failureOf } from '../rpc/failure';

const saves = ref(0);

/** Reports that this window has saved the settings of an existing connection. */
export function noteSaved(): void {
  saves.value++;
}

/** Calls `listener` after each such save, until the effect scope ends. A new password shows in no live state. */
export function onConnectionSaved(listener: () => void): void {
  watch(saves, listener);
}

/** Clears `shown` after such a save if its error refuses the former sign-in. That happens last, so that a refused read is repeated first. */
export function clearAfterSignIn<T>(
  shown: ShallowRef<T | null>,
  errorOf: (value: T) => unknown = (value) => value,
): void {
  function clear(): void {
    const failure = shown.value === null ? null : failureOf(errorOf(shown.value));
    if (failure && isAccessDenied(failure.code)) shown.value = null;
  }
  watch(saves, clear, { flush: 'post' });
}
