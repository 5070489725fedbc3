import { execFile, spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { promisify } from 'node:util';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { installedElectron } from '../../../scripts/steps/electron.mjs';
import { sandboxSwitches } from '../../../src-cli/system/chromium.mjs';
import { pause } from '../../../src-main/base/live';
import { DesktopApp } from '../../support/app/desktop-app';
import { TestHome } from '../../support/app/home';
import { until } from '../../support/until';

const run = promisify(execFile);

/** How to start another instance of the app next to the test's own. */
function command(): { executable: string; args: readonly string[] } {
  const runtime = installedElectron(resolve('.'));
  if ('problem' in runtime) throw new Error(runtime.problem);
  return { ...runtime, args: [...sandboxSwitches(), '--disable-gpu', resolve('.')] };
}

/** How the desktop window fits into its system. */
describe('the desktop window', () => {
  let home: TestHome;

  beforeEach(async () => {
    home = await TestHome.make();
  });
  afterEach(async () => {
    await home.dispose();
  });

  async function open(switches?: readonly string[]): Promise<DesktopApp> {
    const app = await DesktopApp.launch(home.env(), switches);
    home.closeAtEnd(app);
    await app.page.getByRole('button', { name: 'Create a 3-node cluster' }).waitFor();
    return app;
  }

  async function edit({ page }: DesktopApp): Promise<void> {
    await page.keyboard.press('a');
    await page.evaluate(() => void (onbeforeunload = (event) => event.preventDefault()));
  }

  /** Its page refuses to go, as with an unsaved edit, and each question gets its default answer. */
  async function openUnsaved() {
    const app = await open();
    app.page.on('dialog', () => undefined);
    await edit(app);
    const answers = await app.electron.evaluateHandle(({ dialog }) => {
      const given: unknown[] = [];
      dialog.showMessageBox = (...args: unknown[]) => {
        const { buttons, defaultId } = args.at(-1) as { buttons: string[]; defaultId: number };
        given.push(buttons[defaultId]);
        return Promise.resolve({ response: defaultId, checkboxChecked: false });
      };
      return given;
    });
    return { app, answers: () => answers.jsonValue() };
  }

  it(
    'asks about a hang only when its page hangs, and then waits by default',
    { tags: ['long'] },
    async () => {
      const { app, answers } = await openUnsaved();
      await app.electron.evaluate(({ BrowserWindow }) => BrowserWindow.getAllWindows()[0]?.close());
      // Electron reports a hang 5 s after a cancelled close.
      await pause(8000);
      expect(await answers()).toEqual(['Stay']);
      await app.electron.evaluate(async ({ BrowserWindow }) => {
        const [window] = BrowserWindow.getAllWindows();
        const hang = window?.webContents.executeJavaScript(
          'for (const end = Date.now() + 5000; Date.now() < end; );',
        );
        window?.emit('unresponsive');
        await hang;
      });
      expect(await answers()).toEqual(['Stay', 'Wait']);
    },
  );

  it('reloads a page whose process is frozen', { tags: ['long'] }, async () => {
    const { electron } = await open();
    const isNew = await electron.evaluate(async ({ BrowserWindow, dialog }) => {
      const [window] = BrowserWindow.getAllWindows();
      if (!window) throw new Error('There is no window');
      const page = window.webContents;
      const frozen = page.getOSProcessId();
      dialog.showMessageBox = () => Promise.resolve({ response: 0, checkboxChecked: false });
      process.kill(frozen, 'SIGSTOP');
      window.emit('unresponsive');
      await new Promise<void>((resolve) => page.once('did-finish-load', () => resolve()));
      return page.getOSProcessId() !== frozen;
    });
    expect(isNew).toBe(true);
  });

  it('asks before it closes while its page is too busy to object', { tags: ['long'] }, async () => {
    const { app, answers } = await openUnsaved();
    await app.electron.evaluate(async ({ BrowserWindow }) => {
      const [window] = BrowserWindow.getAllWindows();
      const hang = window?.webContents.executeJavaScript(
        'for (const end = Date.now() + 4000; Date.now() < end; );',
      );
      window?.close();
      await hang;
    });
    expect((await answers())[0]).toBe('Wait');
  });

  it.each(['hangs', 'has crashed'])(
    'can be closed while its page %s',
    { tags: ['long'] },
    async (trouble) => {
      const { app } = await openUnsaved();
      await app.electron.evaluate(async ({ BrowserWindow, dialog }, hangs) => {
        const page = BrowserWindow.getAllWindows()[0]?.webContents;
        dialog.showMessageBox = () => new Promise(() => undefined);
        if (hangs) void page?.executeJavaScript('for (;;);');
        else
          await new Promise((resolve) =>
            page?.once('render-process-gone', resolve).forcefullyCrashRenderer(),
          );
      }, trouble === 'hangs');
      expect(await app.close()).toBe(0);
    },
  );

  it('asks again after an edit was saved during the last question', { tags: ['long'] }, async () => {
    const { app, answers } = await openUnsaved();
    const loaded = app.page.waitForEvent('load');
    await app.electron.evaluate(({ BrowserWindow, dialog }) => {
      const page = BrowserWindow.getAllWindows()[0]?.webContents;
      const recording = dialog.showMessageBox.bind(dialog);
      dialog.showMessageBox = async () => {
        dialog.showMessageBox = recording;
        await page?.mainFrame.executeJavaScript('onbeforeunload = null');
        return { response: 0, checkboxChecked: false };
      };
      page?.reload();
    });
    await loaded;
    await app.page.getByRole('button', { name: 'Create a 3-node cluster' }).waitFor();
    await edit(app);
    await app.electron.evaluate(({ BrowserWindow }) => BrowserWindow.getAllWindows()[0]?.close());
    await expect.poll(answers).toEqual(['Stay']);
  });

  it('ends on a signal without a question', async () => {
    const { app } = await openUnsaved();
    const child = app.electron.process();
    process.kill(app.pid, 'SIGTERM');
    await expect.poll(() => child.exitCode).toBe(0);
  });

  it('offers a reload when its page has crashed, and is as before after it', async () => {
    const { electron } = await open();
    await electron.evaluate(({ BrowserWindow, dialog, ipcMain }) => {
      const seen = { asked: [] as string[], connected: false };
      Object.assign(globalThis, { seen });
      dialog.showMessageBox = (...args: unknown[]) => {
        const options = args.at(-1) as { message: string; buttons: string[] };
        seen.asked.push(options.message, ...options.buttons);
        // The reloaded page asks for the engine, as the first one did.
        ipcMain.once('quorate:port', () => (seen.connected = true));
        return Promise.resolve({ response: 0, checkboxChecked: false });
      };
      BrowserWindow.getAllWindows()[0]?.webContents.forcefullyCrashRenderer();
    });
    const seen = () =>
      electron.evaluate(
        () => (globalThis as { seen?: { asked: string[]; connected: boolean } }).seen ?? null,
      );
    await until('the page is there again', async () => (await seen())?.connected);
    expect((await seen())?.asked).toEqual(['This window has crashed.', 'Reload', 'Close Window']);
    const crashed = await electron.evaluate(({ BrowserWindow }) =>
      BrowserWindow.getAllWindows().map(({ webContents }) => webContents.isCrashed()),
    );
    expect(crashed).toEqual([false]);
  });

  it('stays, to be reloaded, when the question after a crash was withdrawn', { tags: ['long'] }, async () => {
    const { electron } = await open();
    await electron.evaluate(({ BrowserWindow, dialog }) => {
      const seen = { asked: 0, withdrawn: 0 };
      Object.assign(globalThis, { seen });
      type Ask = (...args: unknown[]) => ReturnType<typeof dialog.showMessageBox>;
      const ask = dialog.showMessageBox.bind(dialog) as Ask;
      dialog.showMessageBox = (...args: unknown[]) => {
        seen.asked++;
        return ask(...args).finally(() => seen.withdrawn++);
      };
      BrowserWindow.getAllWindows()[0]?.webContents.forcefullyCrashRenderer();
    });
    const seen = (what: 'asked' | 'withdrawn') =>
      electron.evaluate(
        (_, of) => (globalThis as { seen?: Record<typeof of, number> }).seen?.[of] === 1,
        what,
      );
    await until('it asks', () => seen('asked'));
    await electron.evaluate(({ BrowserWindow }) => {
      BrowserWindow.getAllWindows()[0]?.emit('responsive');
    });
    await until('it does not ask any more', () => seen('withdrawn'));
    await electron.evaluate(({ BrowserWindow }) => BrowserWindow.getAllWindows()[0]?.webContents.reload());
    await until('the page is there again', () =>
      electron.evaluate(
        ({ BrowserWindow }) => BrowserWindow.getAllWindows()[0]?.webContents.isCrashed() === false,
      ),
    );
  });

  it('hands links to elsewhere to the system, and stays on its own page', async () => {
    const { electron, page } = await open();
    const before = page.url();
    await electron.evaluate(({ shell }) => {
      const opened: string[] = [];
      Object.assign(globalThis, { opened });
      shell.openExternal = (url) => {
        opened.push(url);
        return Promise.resolve();
      };
    });
    await page.evaluate(() => {
      window.open('https://etcd.io/docs/');
      window.open('file:///etc/passwd');
      location.assign('http://etcd.io/');
    });
    await until('both are opened', async () => {
      const opened = await electron.evaluate(() => (globalThis as { opened?: string[] }).opened);
      return opened?.length === 2 && opened;
    }).then((opened) => expect(opened).toEqual(['https://etcd.io/docs/', 'http://etcd.io/']));
    expect(page.url()).toBe(before);
    expect(electron.windows()).toHaveLength(1);
  });

  it('asks no server for anything by itself', async () => {
    const netLog = join(home.folder, 'net-log.json');
    const app = await open([`--log-net-log=${netLog}`]);
    await app.close();
    expect(readFileSync(netLog, 'utf8').match(/(?<="url":")https?:[^"]*/g)).toBeNull();
  });

  it('comes to the front when Quorate is started again, and the second one ends', async () => {
    const { electron } = await open();
    await electron.evaluate(({ BrowserWindow }) => BrowserWindow.getAllWindows()[0]?.hide());
    const { executable, args } = command();
    await run(executable, args, { env: home.env() });
    await until('the window is shown again', () =>
      electron.evaluate(({ BrowserWindow }) => BrowserWindow.getAllWindows()[0]?.isVisible() === true),
    );
    expect(electron.windows()).toHaveLength(1);
  });

  it('says so when its data folder cannot be made, and what to do', { tags: ['long'] }, async () => {
    const file = join(home.folder, 'file');
    writeFileSync(file, '');
    const { executable, args } = command();
    const data = join(file, 'data');
    const app = spawn(executable, args, {
      env: { ...home.env(), QUORATE_DATA: data },
      stdio: ['ignore', 'ignore', 'pipe'],
    });
    home.closeAtEnd({ close: async () => app.kill('SIGKILL') && (await once(app, 'exit')) });
    let said = '';
    app.stderr.on('data', (chunk: Buffer) => (said += chunk.toString()));
    const text = `${data} is a file where Quorate needs a folder, a folder, pipe or device where it needs a file, or a link that leads in a circle. Move it away, then start`;
    await until(
      () => `it says so; it said:\n${said}`,
      () => said.includes(text),
    );
  });

  it(
    'is full screen again, and has the colour of its theme before its page is there',
    { tags: ['long'] },
    async () => {
      mkdirSync(join(home.data, 'window'), { recursive: true });
      const state = { bounds: { x: 0, y: 0, width: 900, height: 600 }, maximized: false, fullScreen: true };
      writeFileSync(join(home.data, 'window', 'window.json'), JSON.stringify(state));
      writeFileSync(join(home.data, 'settings.json'), JSON.stringify({ version: 1, theme: 'dark' }));
      const { electron, page } = await open();
      await until('it is full screen', () =>
        electron.evaluate(({ BrowserWindow }) => BrowserWindow.getAllWindows()[0]?.isFullScreen() === true),
      );
      const colour = () =>
        electron.evaluate(({ BrowserWindow }) =>
          BrowserWindow.getAllWindows()[0]?.getBackgroundColor().toLowerCase(),
        );
      expect(await colour()).toBe('#121319');
      await page.getByRole('button', { name: 'Switch to the light theme' }).click();
      await until('it has the colour of the light theme', async () => (await colour()) === '#f6f6f8');
    },
  );

  it('has the size again that it was left with', async () => {
    const first = await open();
    const size = { width: 1111, height: 777 };
    await first.electron.evaluate(({ BrowserWindow }, { width, height }) => {
      BrowserWindow.getAllWindows()[0]?.setSize(width, height);
    }, size);
    await until('its size is kept', () =>
      readFileSync(join(home.data, 'window', 'window.json'), 'utf8').includes(String(size.width)),
    );
    expect(await first.close()).toBe(0);
    const second = await open();
    const bounds = await second.electron.evaluate(({ BrowserWindow }) =>
      BrowserWindow.getAllWindows()[0]?.getNormalBounds(),
    );
    expect(bounds).toMatchObject(size);
  });
});
