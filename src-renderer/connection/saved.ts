import { ref, watch, type WatchOptions } from 'vue';

const saves = ref(0);

/** Reports that this window has saved the settings of an existing connection. */
export function noteSaved(): void {
  saves.value++;
}

/** Calls `listener` after each such save, until the effect scope ends. A new password shows in no live state. */
export function onConnectionSaved(listener: () => void, options?: WatchOptions): void {
  watch(saves, listener, options);
}
