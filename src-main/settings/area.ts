import type { Log } from '../base/log';
import type { Implementer } from '../rpc/implementer';
import { serveLive } from '../rpc/streams';
import { PreferencesStore } from './preferences';
import type { SettingsStore } from './settings';

interface Services {
  readonly settings: SettingsStore;
  readonly dataFolder: string;
  readonly log: Log;
}

/** Registers the area of settings. */
export function settingsArea({ settings, dataFolder, log }: Services, os: Implementer['settings']) {
  const preferences = new PreferencesStore(dataFolder, log);
  const router = {
    watch: os.watch.handler(({ signal }) => serveLive(settings.state, signal)),
    update: os.update.handler(({ input }) => settings.update(input)),
    preferences: {
      watch: os.preferences.watch.handler(({ signal }) => serveLive(preferences.state, signal)),
      set: os.preferences.set.handler(({ input }) => preferences.set(input.name, input.value)),
    },
  };
  return { router, dispose: () => preferences.dispose() };
}
