import { rm } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { nodesIn } from '../../support/app/cluster-record';
import { DesktopApp } from '../../support/app/desktop-app';
import { TestHome } from '../../support/app/home';
import { processOf } from '../../support/app/node-processes';
import { filesOpenIn } from '../../support/app/open-files';
import { putNumbered } from '../../support/etcd/put-all';
import { ClusterView } from '../../support/views/cluster-view';
import { KeysView } from '../../support/views/keys-view';
import { TerminalView } from '../../support/views/terminal-view';

describe('quitting', () => {
  let home: TestHome;
  let app: DesktopApp;
  let cluster: ClusterView;

  beforeEach(async () => {
    home = await TestHome.make();
    app = await DesktopApp.launch(home.env());
    home.closeAtEnd(app);
    cluster = new ClusterView(app.page);
    await cluster.createCustomised({ nodes: 1, quotaMiB: 100 });
    await cluster.untilLed(1);
  });
  afterEach(() => home.dispose());

  /** Gives each question its default answer. The result lists the questions so far. */
  async function questions(): Promise<() => Promise<string[]>> {
    const asked = await app.electron.evaluateHandle(({ dialog }) => {
      const details: string[] = [];
      dialog.showMessageBox = (...args: unknown[]) => {
        const { detail, defaultId } = args.at(-1) as { detail: string; defaultId: number };
        details.push(detail);
        return Promise.resolve({ response: defaultId, checkboxChecked: false });
      };
      return details;
    });
    return () => asked.jsonValue();
  }
  /** Waits until the window shows the cluster. A page that is still starting can be so busy that closing it raises a question. */
  const openWindow = async () =>
    new ClusterView(await app.newWindow()).untilRing('the node', ({ length }) => length === 1);
  const closeWindow = () =>
    app.electron.evaluate(({ BrowserWindow }) => BrowserWindow.getAllWindows()[0]?.close());

  it('does not depend on the nodes: they hold none of Electron’s files', async () => {
    const { pid = 0 } = app.electron.process();
    const isElectrons = (file: string) => /\.pak$|leveldb/.test(file);
    expect((await filesOpenIn(pid)).filter(isElectrons)).not.toEqual([]);
    expect((await filesOpenIn(processOf(home, 'n1'))).filter(isElectrons)).toEqual([]);
  });

  it('asks before it cuts a deletion short, and the deletion goes on by default', async () => {
    const { page } = app;
    const [endpoint = ''] = await cluster.endpoints();
    await putNumbered(endpoint, 'large/', 60_000);
    const keys = new KeysView(page);
    await keys.open();
    await keys.row('large/, folder, 60,000 keys').click();
    await page.keyboard.press('Delete');
    const dialog = page.getByRole('dialog', { name: 'Delete folder' });
    await dialog.getByRole('textbox').fill('large/');
    const asked = await questions();
    await page.keyboard.press('Enter');
    await dialog.getByText('Closing does not stop the deletion').waitFor();
    await closeWindow();
    await expect.poll(asked).toEqual([expect.stringContaining('A job is still changing keys')]);
    await page.getByText('No keys yet').waitFor();
  });

  it('asks before it ends a command, also when all windows close at once, but not for an idle shell', async () => {
    const terminal = new TerminalView(app.page);
    await terminal.openPanel();
    await terminal.readAloud();
    await terminal.type("sh -c 'echo run$((1+1)); exec sleep 600'");
    await terminal.shows('run2');
    const asked = await questions();
    await openWindow();
    await app.electron.evaluate(({ BrowserWindow }) => {
      for (const window of BrowserWindow.getAllWindows().sort((a, b) => b.id - a.id)) window.close();
    });
    await expect.poll(asked).toEqual([expect.stringContaining('A terminal is still running a command')]);
    await expect.poll(() => app.electron.windows().length).toBe(1);
    await terminal.input.focus();
    await app.page.keyboard.press('Control+C');
    await terminal.type('echo idle$((1+1))');
    await terminal.shows('idle2');
    const child = app.electron.process();
    closeWindow().catch(() => undefined);
    await expect.poll(() => child.exitCode).toBe(0);
  });

  it('asks, too, when a window is closed after a crash, and reloads the window if it stays', async () => {
    for (const { log } of nodesIn(home)) await rm(join(dirname(log), 'data', 'member', 'snap', 'db'));
    await app.page.getByText('Save a snapshot now').waitFor();
    const answers = await app.electron.evaluate(async ({ BrowserWindow, dialog }) => {
      const given: unknown[] = [];
      dialog.showMessageBox = (...args: unknown[]) => {
        given.push((args.at(-1) as { buttons: string[] }).buttons[1]);
        return Promise.resolve({ response: 1, checkboxChecked: false });
      };
      const page = BrowserWindow.getAllWindows()[0]?.webContents;
      await new Promise<void>((resolve) => page?.once('did-finish-load', resolve).forcefullyCrashRenderer());
      return given;
    });
    expect(answers).toEqual(['Close Window', 'Cancel']);
  });

  it('asks once before it ends the last copy of deleted data, but not for a window that is not the last', async () => {
    for (const { log } of nodesIn(home)) await rm(join(dirname(log), 'data', 'member', 'snap', 'db'));
    await app.page.getByText('Save a snapshot now').waitFor();
    const asked = await questions();
    await openWindow();
    await closeWindow();
    await expect.poll(() => app.electron.windows().length).toBe(1);
    expect(await asked()).toEqual([]);
    await openWindow();
    await app.electron.evaluate(({ app: electron }) => electron.quit());
    await expect.poll(() => app.electron.windows().length).toBe(1);
    expect(await asked()).toEqual([expect.stringContaining('the cluster demo-1 were deleted')]);
    expect(await app.close()).toBe(0);
  });
});
