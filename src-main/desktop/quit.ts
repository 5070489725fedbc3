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
  #engine: Pick<Engine, 'atRisk'> | null = null;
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
      if (process.platform !== 'darwin' || this.#isUnderWay) app.quit();
    });
    const insist = () => {
      this.#isInsisted = true;
      app.quit();
    };
    void app.whenReady().then(() => {
      // Handlers that are added before Electron is ready never run.
      for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP'] as const) process.on(signal, insist);
      powerMonitor.on('shutdown', insist);
    });
  }

  /** Whether the app must end whatever is lost: a signal or the system ends it. */
  get isInsisted(): boolean {
    return this.#isInsisted;
  }

  /** From now on, the user is asked before a quit costs something of this engine. */
  guard(engine: Pick<Engine, 'atRisk'>): void {
    this.#engine = engine;
  }

  /** The user keeps a window, so the app stays. */
  cancel(): void {
    this.#isUnderWay = false;
  }

  /** Whether a window may close. Asks when the app ends with it, and that cuts a job short or can lose keys. */
  async allows(window: BrowserWindow): Promise<boolean> {
    if (this.#isAsking) return false;
    const risks = this.#endsWith(window) ? this.#risks() : [];
    if (risks.length === 0) return true;
    const { message, quit, stay } = texts.quit;
    const options = {
      type: 'warning',
      message,
      detail: risks.join('\n\n'),
      defaultId: 1,
      cancelId: 1,
    } as const;
    this.#isAsking = true;
    const { response } = await dialog
      .showMessageBox(window, { ...options, buttons: [quit, stay] })
      .finally(() => (this.#isAsking = false));
    if (response !== 0) this.cancel();
    return response === 0;
  }

  /** A quit closes all windows, and only the last of them asks. */
  #endsWith(window: BrowserWindow): boolean {
    const all = BrowserWindow.getAllWindows();
    return this.#isUnderWay ? all.at(-1) === window : process.platform !== 'darwin' && all.length === 1;
  }

  #risks(): string[] {
    const { jobs = 0, lastCopies = [] } = this.#engine?.atRisk() ?? {};
    return [
      ...(lastCopies.length > 0 ? [texts.quit.lastCopies(lastCopies)] : []),
      ...(jobs > 0 ? [texts.quit.jobs(jobs)] : []),
    ];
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
