import { type BrowserWindow, dialog, type WebContents } from 'electron';
import { pause } from '../base/live';
import { texts } from '../base/texts';

/** A page that does not hang answers within this time. Milliseconds. */
const ANSWER_MS = 2000;

const waitedFor = new WeakSet<BrowserWindow>();

/** Whether the page runs a script within 2 s. */
export function answers(page: WebContents): Promise<boolean> {
  const answered = page.executeJavaScript('true').then(Boolean, () => false);
  return Promise.race([answered, pause(ANSWER_MS).then(() => false)]);
}

/**
 * Runs `leave` once the page is able to object, or the user has given up on it. Chromium waits only a second for a busy page, and then
 * drops it with its unsaved edits. Does nothing while an earlier call for this window waits.
 */
export async function leaveWhenIdle(window: BrowserWindow, leave: (isIdle: boolean) => void): Promise<void> {
  if (waitedFor.has(window)) return;
  waitedFor.add(window);
  const { webContents } = window;
  const isEmpty = webContents.isCrashed() || webContents.isLoadingMainFrame();
  const isIdle = isEmpty || (await answers(webContents));
  const mayLeave = isIdle || (await givesUp(window));
  // A window must not be closed from within its own `close` event.
  await pause(0);
  waitedFor.delete(window);
  if (mayLeave && !window.isDestroyed()) leave(isIdle);
}

async function givesUp(window: BrowserWindow): Promise<boolean> {
  if (window.isDestroyed()) return false;
  const { message, detail, leave, wait } = texts.busy;
  const options = { type: 'warning', message, detail, defaultId: 1, cancelId: 1 } as const;
  return (await dialog.showMessageBox(window, { ...options, buttons: [leave, wait] })).response === 0;
}
