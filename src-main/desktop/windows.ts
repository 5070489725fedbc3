import { join } from 'node:path';
import { BrowserWindow, nativeTheme, screen } from 'electron';
import icon from '../../resources/icons/256.png?asset';
import { errorText } from '../base/failure';
import type { Log } from '../base/log';
import { watchFailures } from './failures';
import { guardContents } from './guards';
import { PAGE_URL } from './page-protocol';
import type { Quit } from './quit';
import { askAboutUnsaved } from './unsaved';
import {
  beside,
  CANVAS,
  MIN_SIZE,
  placeWindow,
  readWindowState,
  type WindowState,
  writeWindowState,
} from './window-state';

/** A page that takes longer than this to paint is shown anyway. Milliseconds. */
const SHOW_LIMIT_MS = 5000;
/** Moving a window fires many events; its position is saved this long after the last one. Milliseconds. */
const KEEP_AFTER_MS = 500;

/** Opens the app's windows. All are alike and share the engine; the position of the last one used is saved. */
export class Windows {
  readonly #stateFile: string;
  readonly #preload: string;
  readonly #log: Log;
  readonly #quit: Quit;

  constructor(options: { folder: string; preload: string; log: Log; quit: Quit }) {
    this.#stateFile = join(options.folder, 'window.json');
    this.#preload = options.preload;
    this.#log = options.log;
    this.#quit = options.quit;
  }

  /** Brings a window to the front; opens one if there is none. */
  focus(): void {
    const [window] = BrowserWindow.getAllWindows();
    if (!window) {
      this.open();
      return;
    }
    if (window.isMinimized()) window.restore();
    window.show();
    window.focus();
  }

  open(): void {
    const current = BrowserWindow.getFocusedWindow();
    const left = current ? beside(stateOf(current)) : readWindowState(this.#stateFile);
    const areas = screen.getAllDisplays().map((display) => display.workArea);
    const window = new BrowserWindow({
      ...placeWindow(left, areas),
      minWidth: MIN_SIZE.width,
      minHeight: MIN_SIZE.height,
      show: false,
      title: 'Quorate',
      // Elsewhere the system takes the icon from the app itself.
      ...(process.platform === 'linux' && { icon }),
      backgroundColor: canvas(),
      webPreferences: {
        preload: this.#preload,
        sandbox: true,
        contextIsolation: true,
        nodeIntegration: false,
        spellcheck: false,
      },
    });
    guardContents(window.webContents, this.#log);
    followBackButtons(window);
    watchFailures(window, this.#log);
    askAboutUnsaved(window, this.#quit);
    this.#keepState(window);
    followTheme(window);
    this.#showWhenReady(window, left);
    window.loadURL(PAGE_URL).catch((error: unknown) => {
      // `watchFailures` shows the failure; this only prevents an unhandled rejection.
      this.#log.warn('the page did not load', { reason: errorText(error) });
    });
  }

  /** Maximizing shows a window at once, so that waits for the page, too. */
  #showWhenReady(window: BrowserWindow, left: WindowState | null): void {
    const show = () => {
      clearTimeout(limit);
      if (window.isDestroyed() || window.isVisible()) return;
      if (left?.maximized) window.maximize();
      window.show();
      if (left?.fullScreen) window.setFullScreen(true);
    };
    const limit = setTimeout(show, SHOW_LIMIT_MS);
    window.once('ready-to-show', show);
    window.once('closed', () => clearTimeout(limit));
  }

  #keepState(window: BrowserWindow): void {
    let timer: NodeJS.Timeout | undefined;
    const keep = () => {
      clearTimeout(timer);
      if (!window.isDestroyed()) writeWindowState(this.#stateFile, stateOf(window));
    };
    const later = () => {
      clearTimeout(timer);
      timer = setTimeout(keep, KEEP_AFTER_MS);
    };
    window.on('resize', later);
    window.on('move', later);
    window.on('maximize', later);
    window.on('unmaximize', later);
    window.on('enter-full-screen', later);
    window.on('leave-full-screen', later);
    window.on('close', keep);
    window.on('closed', () => clearTimeout(timer));
  }
}

function stateOf(
  window: Pick<BrowserWindow, 'getNormalBounds' | 'isMaximized' | 'isFullScreen'>,
): WindowState {
  return {
    bounds: window.getNormalBounds(),
    maximized: window.isMaximized(),
    fullScreen: window.isFullScreen(),
  };
}

const canvas = () => (nativeTheme.shouldUseDarkColors ? CANVAS.dark : CANVAS.light);

/** What a window shows where its page has not painted yet, as when it grows, has the colour of the theme. */
function followTheme(window: BrowserWindow): void {
  const paint = () => window.setBackgroundColor(canvas());
  nativeTheme.on('updated', paint);
  window.once('closed', () => nativeTheme.off('updated', paint));
}

/** The Back and Forward buttons of a mouse or keyboard, which Electron reports on Windows and Linux. */
function followBackButtons(window: BrowserWindow): void {
  window.on('app-command', (_event, command) => {
    const { navigationHistory } = window.webContents;
    if (command === 'browser-backward') navigationHistory.goBack();
    else if (command === 'browser-forward') navigationHistory.goForward();
  });
}
