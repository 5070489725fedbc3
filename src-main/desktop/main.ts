import { mkdirSync } from 'node:fs';
import { join } from 'node:path';
import type { Settings } from '@shared/contract/settings';
import { type Language, languageOf } from '@shared/language';
import type { OpenDialogOptions, SaveDialogOptions } from 'electron';
import { app, BrowserWindow, dialog, nativeTheme, session, shell } from 'electron';
import { version } from '../../package.json';
import { dataFolderPath } from '../base/files/data-folder-path';
import { fileFailure } from '../base/files/file-failure';
import { PRIVATE_FOLDER } from '../base/files/modes';
import { Failure } from '../base/failure';
import { DisposableStore } from '../base/lifecycle';
import type { Live } from '../base/live';
import type { Log } from '../base/log';
import { exitCodeOf } from '../base/host/exit-codes';
import { readStaticFiles } from '../base/host/static-files';
import { startupErrorText } from '../base/host/startup-error';
import { languageOfVariable } from '../base/host/system-language';
import { launcherBeside } from '../base/programs/launcher';
import { speak } from '../base/texts';
import { startHost } from '../hosting/start-host';
import { guardSession, openExternal, refuseDictionaries } from './guards';
import { setApplicationMenu } from './menu';
import { registerPageScheme, servePage } from './page-protocol';
import { servePorts } from './ports';
import { Quit } from './quit';
import { systemSecrets } from './secrets';
import { Windows } from './windows';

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
  const staticFiles = await readStaticFiles(join(__dirname, '..', 'renderer'));
  const { log, settings, language, engine, startEngine } = await startHost(dataFolder, capabilities(), store);
  servePage(staticFiles, log);
  guardSession(session.defaultSession);
  followTheme(settings.state, store);
  // The window loads while the engine starts; the window's first calls wait for the engine.
  store.add(
    servePorts(
      engine.then(({ router }) => router),
      log,
    ),
  );
  openWindows(log, quit, language);
  quit.guard(await startEngine());
}

function openWindows(log: Log, quit: Quit, language: Live<Language>): void {
  const preload = join(__dirname, '..', 'preload', 'preload.js');
  const windows = new Windows({ folder: windowFolder, preload, log, quit });
  const actions = {
    newWindow: () => windows.open(),
    openDataFolder: () => void shell.openPath(dataFolder),
    openDocumentation: () => openExternal('https://etcd.io/docs/', log),
  };
  setApplicationMenu(actions);
  language.onChange(() => setApplicationMenu(actions));
  app.on('second-instance', () => windows.focus());
  app.on('activate', () => windows.focus());
  windows.open();
}

function capabilities() {
  const openFolder = async (path: string) => {
    const problem = await shell.openPath(path);
    if (problem) throw new Failure('NOT_PERMITTED', { path, action: 'open' });
  };
  const pickFile = async (title: string, saveAs?: string) => {
    if (saveAs !== undefined) return pickNewFile(title, saveAs);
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
    language: desktopLanguage(),
    openFolder,
    pickFile,
    launcher: launcherBeside(__dirname),
    terminal: true,
    secrets: systemSecrets(),
  } as const;
}

/** By the list that a page gets as `navigator.languages`. */
function desktopLanguage(): Language {
  return languageOf([app.getLocale(), ...app.getPreferredSystemLanguages()]);
}

async function pickNewFile(title: string, name: string): Promise<string | null> {
  const options: SaveDialogOptions = {
    title,
    defaultPath: join(app.getPath('downloads'), name),
    properties: ['createDirectory', 'showOverwriteConfirmation'],
  };
  const asking = BrowserWindow.getFocusedWindow();
  const { canceled, filePath } = await (asking
    ? dialog.showSaveDialog(asking, options)
    : dialog.showSaveDialog(options));
  return canceled ? null : filePath;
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
  app.exit(exitCodeOf(error));
}

async function main(): Promise<void> {
  try {
    // The first instance is told about this one and comes to the front.
    if (claimInstance()) await start();
    else app.quit();
  } catch (error) {
    await app.whenReady();
    await speak(languageOfVariable() ?? desktopLanguage());
    giveUp(error);
  }
}

registerPageScheme();
void main();
