import { type BrowserWindow, dialog } from 'electron';
import { texts } from '../base/texts';
import { leaveWhenIdle } from './busy';
import type { Quit } from './quit';

/**
 * Asks before a window with unsaved edits is closed or reloaded. The page cancels `beforeunload`, and Electron alone
 * would then keep it open without any message. Does not block the engine while it asks. Asks nothing when the system or
 * a signal ends the app.
 */
export function askAboutUnsaved(window: BrowserWindow, quit: Quit): void {
  const { webContents } = window;
  let closing = false;
  let asking = false;
  let leaves = false;

  // Comes before the page is asked.
  window.on('close', (event) => {
    if (closing || quit.isInsisted) return;
    event.preventDefault();
    void quit.allows(window).then(async (isAllowed) => {
      if (window.isDestroyed()) return;
      if (!isAllowed) {
        // A window that stays must not stay blank.
        if (webContents.isCrashed()) webContents.reload();
        return;
      }
      await leaveWhenIdle(window, (isIdle) => {
        closing = true;
        if (isIdle) window.close();
        else window.destroy();
      });
    });
  });
  // The edits may get saved while the user is asked. The page then goes without objecting, and the next one must ask again.
  webContents.on('did-navigate', () => (leaves = false));
  webContents.on('will-prevent-unload', (event) => {
    const wasClosing = closing;
    closing = false;
    if (leaves || quit.isInsisted) {
      leaves = false;
      // Prevents that the page prevents it.
      event.preventDefault();
      return;
    }
    if (asking) return;
    asking = true;
    const { message, detail, leave, stay } = texts.unsaved;
    const buttons = [leave, stay];
    const options = { type: 'warning', message, detail, buttons, defaultId: 1, cancelId: 1 } as const;
    void dialog.showMessageBox(window, options).then(({ response }) => {
      asking = false;
      if (response !== 0) quit.cancel();
      if (response !== 0 || window.isDestroyed()) return;
      leaves = true;
      // Chromium drops a second `close` that comes before the page's refusal of the first has settled.
      if (wasClosing) setImmediate(() => window.isDestroyed() || window.destroy());
      else webContents.reload();
    });
  });
}
