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
import { disposeWhenStarted, type Engine, startEngine } from '../engine';
import { SettingsStore } from '../settings/settings';
import { followLanguage } from './follow-language';
import { takeDataFolder } from './take-folder';

export interface StartedHost {
  readonly folder: DataFolder;
  readonly log: Log;
  readonly settings: SettingsStore;
  /** What the host's own texts are in. */
  readonly language: Live<Language>;
  /** Still starting, so that a window can load meanwhile. */
  readonly engine: Promise<Engine>;
  /** Who is connected to the control socket. */
  readonly clients: Live<readonly Role[]>;
}

/**
 * Does what every host does: takes the data folder, opens its log, starts the engine and serves it to commands. Adds all of
 * that to `store`. Fails as `takeDataFolder`.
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
  const engine = startEngine({ dataFolder, settings, host, log });
  // The caller reports a failure, which can come before this function returns.
  engine.catch(() => undefined);
  store.add(disposeWhenStarted(engine));
  // Disposed of before the engine, so that a closing engine gets no more requests.
  const control = store.add(new ControlServer({ dataFolder, host, engine }));
  await control.listen().catch((error: unknown) => {
    if (host.kind === 'background') throw error;
    // Some file systems have no sockets, and the window works without one.
    log.error('commands cannot reach this engine', { reason: errorText(error) });
  });
  return { folder, log, settings, language, engine, clients: control.clients };
}
