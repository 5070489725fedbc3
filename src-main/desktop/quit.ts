import { app, BrowserWindow, dialog, powerMonitor } from 'electron';
import { errorText } from '../base/failure';
import type { DisposableStore } from '../base/lifecycle';
import { texts } from '../base/texts';
import type { Engine } from '../engine';

/**
 * Disposes of everything before the app quits, however it is told to quit; above all of the clusters that are not
 * set to keep running. Windows are closed before that, because the user may keep one, and the app with it.
 */
export class Quit {
  readonly #store: DisposableStore;
  #engine: Pick<Engine, 'risks'> | null = null;
  /** The IDs of the windows that were allowed to close, and may still be there. */
  readonly #leaving = new Set<number>();
  #isInsisted = false;
  #isUnderWay = false;
  #hasEnded = false;
  #isAsking = false;

  constructor(store: DisposableStore) {
    this.#store = store;
    app.on('before-quit', (event) => {
      if (this.#hasEnded) return;
      event.preventDefault();
      this.#begin();
    });
    app.on('window-all-closed', () => {
      if (this.#endsWithWindows) app.quit();
    });
    const retry = () => {
      this.#isInsisted = true;
      app.quit();
    };
    void app.whenReady().then(() => {
      // Handlers that are added before Electron is ready never run.
      for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP'] as const) process.on(signal, retry);
      powerMonitor.on('shutdown', retry);
    });
  }

  /** Whether the app must end whatever is lost: a signal or the system ends it. */
  get isInsisted(): boolean {
    return this.#isInsisted;
  }

  /** From now on, the user is asked before a quit costs something of this engine. */
  guard(engine: Pick<Engine, 'risks'>): void {
    this.#engine = engine;
  }

  /** The user keeps a window, so the app stays. */
  cancel(): void {
    this.#isUnderWay = false;
    this.#leaving.clear();
  }

  /** Whether a window may close. Asks when the app ends with it, and that cuts work short or can lose keys. */
  async allows(window: BrowserWindow): Promise<boolean> {
    if (this.#isAsking) return false;
    this.#leaving.add(window.id);
    const isLast = BrowserWindow.getAllWindows().every(({ id }) => this.#leaving.has(id));
    if (!isLast || !this.#endsWithWindows) return true;
    this.#isAsking = true;
    const isAllowed = await this.#ask(window).finally(() => (this.#isAsking = false));
    if (!isAllowed) this.cancel();
    return isAllowed;
  }

  /** On macOS an app stays without a window. */
  get #endsWithWindows(): boolean {
    return process.platform !== 'darwin' || this.#isUnderWay;
  }

  async #ask(window: BrowserWindow): Promise<boolean> {
    const risks = (await this.#engine?.risks()) ?? [];
    if (risks.length === 0 || window.isDestroyed()) return true;
    const { message, risk, quit, stay } = texts.quit;
    const detail = risks.map(risk).join('\n\n');
    const options = { type: 'warning', message, detail, defaultId: 1, cancelId: 1 } as const;
    return (await dialog.showMessageBox(window, { ...options, buttons: [quit, stay] })).response === 0;
  }

  #begin(): void {
    if (this.#store.disposed) return;
    const windows = BrowserWindow.getAllWindows();
    if (windows.length > 0 && !this.#isInsisted) {
      this.#isUnderWay = true;
      for (const window of windows) window.close();
      return;
    }
    void this.#store
      .dispose()
      .catch((error: unknown) => process.stderr.write(`${errorText(error)}\n`))
      .then(() => {
        this.#hasEnded = true;
        app.quit();
      });
  }
}
