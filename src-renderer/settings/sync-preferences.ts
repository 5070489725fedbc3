import { watch } from 'vue';
import { engine, transportState } from '../rpc/engine';
import { useLive } from '../rpc/live';
import { preferences, savedPreferences, unsavedPreferences } from './preferences';

/** The preferences that earlier versions kept in `localStorage`, under the same names. */
const IN_LOCAL_STORAGE = /^quorate\.(keys\.|(connection|dock|recentCommands|terminal\.readable)$)/;

/**
 * Follows the engine's preferences and sends it the window's changes, until the effect scope ends. Resolves when they are
 * loaded, or when the engine cannot be reached, so that the window can say so.
 */
export function syncPreferences(): Promise<void> {
  const { state, error } = useLive((signal) => engine.settings.preferences.watch({}, { signal }));
  watch(state, (now) => (savedPreferences.value = now ?? {}), { flush: 'sync' });
  watch(state, takeOverLocalStorage, { flush: 'sync', once: true });
  watch(
    () => new Map(transportState.value === 'open' ? unsavedPreferences : []),
    (now, sent) => {
      for (const [name, value] of now) if (sent.get(name) !== value) save(name, value).catch(() => undefined);
    },
  );
  return new Promise((resolve) => {
    watch(
      () => state.value !== null || error.value !== null || transportState.value === 'lost',
      () => resolve(),
      { once: true },
    );
  });
}

/** A change that does not arrive stays unsaved, and is sent again after a reconnect. */
async function save(name: string, value: string | null): Promise<void> {
  await engine.settings.preferences.set({ name, value });
  if (unsavedPreferences.get(name) !== value) return;
  const others = Object.entries(savedPreferences.value).filter(([each]) => each !== name);
  savedPreferences.value = Object.fromEntries(value === null ? others : [...others, [name, value]]);
  unsavedPreferences.delete(name);
}

function takeOverLocalStorage(): void {
  for (const name of Object.keys(localStorage).filter((each) => IN_LOCAL_STORAGE.test(each))) {
    if (preferences.get(name) === null) preferences.set(name, localStorage.getItem(name));
    localStorage.removeItem(name);
  }
}
