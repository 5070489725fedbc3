import type { App } from './app';
import { DesktopApp } from './desktop-app';

/** Makes the next file that the window saves go to `file`, in place of the system's dialog or the browser's folder. */
export async function downloadTo(app: App, file: string): Promise<void> {
  if (app instanceof DesktopApp) {
    await app.electron.evaluate(
      ({ session }, path) =>
        void session.defaultSession.once('will-download', (_, item) => item.setSavePath(path)),
      file,
    );
  } else app.page.once('download', (download) => void download.saveAs(file));
}
