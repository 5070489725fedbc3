import type { Preferences } from '@shared/contract/settings';
import { shallowReactive, shallowRef } from 'vue';

/** The engine's preferences as it last sent them. `syncPreferences` keeps them current. */
export const savedPreferences = shallowRef<Preferences>({});
/** Changes that the engine has not confirmed yet; null removes a preference. */
export const unsavedPreferences = shallowReactive(new Map<string, string | null>());

/**
 * What the window remembers between starts, as texts by name. The engine saves them and all windows share them. A browser's
 * own storage would not do, because each start of the browser host has another origin.
 */
export const preferences = {
  /** Null when it is not set. Reactive. The preferences are loaded before the app mounts, but after modules load. */
  get(name: string): string | null {
    const unsaved = unsavedPreferences.get(name);
    return unsaved === undefined ? (savedPreferences.value[name] ?? null) : unsaved;
  },
  /** Null removes it. */
  set(name: string, value: string | null): void {
    unsavedPreferences.set(name, value);
  },
};
