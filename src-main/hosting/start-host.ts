import { join } from 'node:path';
import type { Language } from '@shared/language';
import { errorText } from '../base/failure';
import type { DataFolder } from '../base/files/data-folder';
import { fileLog } from '../base/files/file-log';
import type { HostCapabilities } from '../base/host/capabilities';
import { logUncaughtErrors } from '../base/host/uncaught-errors';
import type { DisposableStore } from '../base/lifecycle';
import type { Live } from '../base/live';
import { type Log, withRateLimit } from '../base/log';
import type { Role } from '../control/protocol';
import { ControlServer } from '../control/server';
import type { Engine } from '../engine';
import { SettingsStore } from '../settings/settings';
import { followLanguage } from './follow-language';
import { takeDataFolder } from './take-folder';

export interface StartedHost {
  readonly folder: DataFolder;
  readonly log: Log;
  readonly settings: SettingsStore;
  /** What the host's own texts are in. */
  readonly language: Live<Language>;
  /** Settles after `startEngine`. */
  readonly engine: Promise<Engine>;
  /** Loads the engine, which blocks the thread, and returns `engine`. Open the window first, so that it loads meanwhile. */
  readonly startEngine: () => Promise<Engine>;
  /** Who is connected to the control socket. */
  readonly clients: Live<readonly Role[]>;
}

/**
 * Does what every host does: takes the data folder, opens its log, and listens for commands. Adds all of that, and the
 * engine, to `store`. Fails as `takeDataFolder`.
 */
export async function startHost(
  dataFolder: string,
  host: HostCapabilities,
  store: DisposableStore,
): Promise<StartedHost> {
  const folder = store.add(await takeDataFolder(dataFolder, host.kind));
  const log = withRateLimit(fileLog(join(dataFolder, 'log', 'engine.log')));
  logUncaughtErrors(log);
  const settings = new SettingsStore(dataFolder, log);
  const language = await followLanguage(settings.state, store, host.language);
  let starting: Promise<Engine> | undefined;
  let settle: (started: Promise<Engine>) => void;
  const engine = new Promise<Engine>((resolve) => (settle = resolve));
  const startEngine = () => {
    if (store.disposed) return engine;
    starting ??= import('../engine').then((loaded) =>
      loaded.startEngine({ dataFolder, settings, host, log }),
    );
    settle(starting);
    return engine;
  };
  // The caller of `startEngine` reports a failure.
  store.defer(() => starting?.then((started) => started.dispose()).catch(() => undefined));
  // Disposed of before the engine, so that a closing engine gets no more requests.
  const control = store.add(new ControlServer({ dataFolder, host, engine }));
  await control.listen().catch((error: unknown) => {
    if (host.kind === 'background') throw error;
    // Some file systems have no sockets, and the window works without one.
    log.error('commands cannot reach this engine', { reason: errorText(error) });
  });
  return { folder, log, settings, language, engine, startEngine, clients: control.clients };
}
