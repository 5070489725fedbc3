import { mkdirSync } from 'node:fs';
import { join } from 'node:path';
import type { Settings } from '@shared/contract/settings';
import type { OpenDialogOptions } from 'electron';
import { app, BrowserWindow, dialog, nativeTheme, session, shell } from 'electron';
import { version } from '../../package.json';
import { dataFolderPath, openDataFolder } from '../base/files/data-folder';
import { fileFailure } from '../base/files/file-failure';
import { PRIVATE_FOLDER } from '../base/files/modes';
import { Failure } from '../base/failure';
import { DisposableStore } from '../base/lifecycle';
import type { Live } from '../base/live';
import { fileLog } from '../base/files/file-log';
import { type Log, withRateLimit } from '../base/log';
import { readStaticFiles } from '../base/host/static-files';
import { startupErrorText } from '../base/host/startup-error';
import { logUncaughtErrors } from '../base/host/uncaught-errors';
import { launcherBeside } from '../base/programs/launcher';
import { disposeWhenStarted, startEngine } from '../engine';
import { SettingsStore } from '../settings/settings';
import { guardSession, openExternal, refuseDictionaries } from './guards';
import { setApplicationMenu } from './menu';
import { registerPageScheme, servePage } from './page-protocol';
import { servePorts } from './ports';
import { Quit } from './quit';
import { systemSecrets } from './secrets';
import { Windows } from './windows';

/** Exit code when another host uses the data folder. */
const FOLDER_TAKEN = 3;

const dataFolder = dataFolderPath();
const windowFolder = join(dataFolder, 'window');

/**
 * Moves Electron's own files (caches, local storage) and its single-instance lock into the data folder, so that
 * each data folder has its own.
 */
function claimInstance(): boolean {
  try {
    mkdirSync(dataFolder, { recursive: true, mode: PRIVATE_FOLDER });
    mkdirSync(windowFolder, { recursive: true, mode: PRIVATE_FOLDER });
  } catch (error) {
    throw fileFailure(error, dataFolder, 'open-data-folder');
  }
  app.setPath('userData', windowFolder);
  app.setPath('sessionData', windowFolder);
  return app.requestSingleInstanceLock();
}

async function start(): Promise<void> {
  const store = new DisposableStore();
  const quit = new Quit(store);
  app.on('session-created', refuseDictionaries);
  await app.whenReady();
  const folder = store.add(await openDataFolder(dataFolder, 'desktop'));
  const log = withRateLimit(fileLog(join(folder.path, 'log', 'engine.log')));
  logUncaughtErrors(log);
  servePage(await readStaticFiles(join(__dirname, '..', 'renderer')), log);
  guardSession(session.defaultSession);
  const settings = new SettingsStore(folder.path, log);
  followTheme(settings.state, store);
  // The window loads while the engine starts; the window's first calls wait for the engine.
  const starting = startEngine({ dataFolder: folder.path, settings, host: capabilities(), log });
  store.add(disposeWhenStarted(starting));
  store.add(
    servePorts(
      starting.then(({ router }) => router),
      log,
    ),
  );
  openWindows(log, quit);
  quit.guard(await starting);
}

function openWindows(log: Log, quit: Quit): void {
  const preload = join(__dirname, '..', 'preload', 'preload.js');
  const windows = new Windows({ folder: windowFolder, preload, log, quit });
  setApplicationMenu({
    newWindow: () => windows.open(),
    openDataFolder: () => void shell.openPath(dataFolder),
    openDocumentation: () => openExternal('https://etcd.io/docs/', log),
  });
  app.on('second-instance', () => windows.focus());
  app.on('activate', () => windows.focus());
  windows.open();
}

function capabilities() {
  const openFolder = async (path: string) => {
    const problem = await shell.openPath(path);
    if (problem) throw new Failure('NOT_PERMITTED', { path, action: 'open' });
  };
  const pickFile = async (title: string) => {
    const options: OpenDialogOptions = { title, properties: ['openFile', 'showHiddenFiles'] };
    const asking = BrowserWindow.getFocusedWindow();
    const { filePaths } = await (asking
      ? dialog.showOpenDialog(asking, options)
      : dialog.showOpenDialog(options));
    return filePaths[0] ?? null;
  };
  return {
    kind: 'desktop',
    version,
    openFolder,
    pickFile,
    launcher: launcherBeside(__dirname),
    terminal: true,
    secrets: systemSecrets(),
  } as const;
}

/** Makes native parts (menus, dialogs, title bars) follow the theme of the settings. */
function followTheme(settings: Live<Settings>, store: DisposableStore): void {
  const apply = () => (nativeTheme.themeSource = settings.value.theme);
  store.add(settings.onChange(apply));
  apply();
}

function giveUp(error: unknown): void {
  const text = startupErrorText(error);
  process.stderr.write(`${text}\n`);
  dialog.showErrorBox('Quorate', text);
  app.exit(error instanceof Failure && error.code === 'DATA_FOLDER_LOCKED' ? FOLDER_TAKEN : 1);
}

async function main(): Promise<void> {
  try {
    // The first instance is told about this one and comes to the front.
    if (claimInstance()) await start();
    else app.quit();
  } catch (error) {
    await app.whenReady();
    giveUp(error);
  }
}

registerPageScheme();
void main();
