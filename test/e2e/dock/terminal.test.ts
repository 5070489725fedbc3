import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import type { App } from '../../support/app/app';
import { launch } from '../../support/app/app';
import { ClusterView } from '../../support/views/cluster-view';
import { TestHome } from '../../support/app/home';
import { TerminalView } from '../../support/views/terminal-view';

describe('the terminal in the dock', () => {
  let home: TestHome;
  let app: App;
  let terminal: TerminalView;

  beforeAll(async () => {
    home = await TestHome.make();
    app = await launch(home, { SHELL: '/bin/bash' });
    const view = new ClusterView(app.page);
    await view.createWithOneClick();
    await view.untilLed(3);
    terminal = new TerminalView(app.page);
  });
  afterAll(async () => {
    await home.dispose();
  });

  it('is a shell whose etcdctl asks the cluster that is shown', async () => {
    await terminal.openPanel();
    await terminal.readAloud();
    await terminal.type('etcdctl put greeting "hello from the terminal"');
    await terminal.shows('OK');
    await terminal.type('etcdctl get greeting --print-value-only | tr a-z A-Z');
    await terminal.shows('HELLO FROM THE TERMINAL');
  });

  it('runs nothing that is pasted until Enter is pressed, even if an escape sequence in it says that the pasted text is over', async () => {
    // What is typed without Enter shows behind the prompt only when the shell reads a line.
    await app.page.keyboard.type(': ready ');
    await terminal.shows(/[#$]\s:\sready/);
    await terminal.pasteText('a value\u001b[201~\necho "It r""an."\n');
    // Any output can claim that the shell waits for Enter, so the question comes at a prompt too.
    const dialog = app.page.getByRole('dialog', { name: 'Paste these lines?' });
    await dialog.getByRole('button', { name: 'Paste' }).click();
    await dialog.waitFor({ state: 'detached' });
    await terminal.shows('a value');
    await terminal.input.focus();
    await app.page.keyboard.press('Control+C');
    await terminal.type('echo "It is o""ver."');
    await terminal.shows('It is over.');
    expect(await app.page.getByRole('listitem').filter({ hasText: 'It ran.' }).count()).toBe(0);
  });

  it.each([
    ['\n', 1, 0],
    ['\n', 30, 1],
    ['\t\u00a0', 200, 1],
    [' ', 3000, 1],
    ['\u0d4e', 100, 1],
  ])(
    'a command behind %j, %i times, gets %i warnings in the paste preview',
    async (blank, times, warnings) => {
      await terminal.pasteText(`echo hi${blank.repeat(times)};echo hidden\n`);
      const dialog = app.page.getByRole('dialog', { name: 'Paste these lines?' });
      const cancel = dialog.getByRole('button', { name: 'Cancel' });
      await cancel.hover();
      await expect.poll(() => dialog.getByText('only the beginning').count()).toBe(warnings);
      await cancel.click();
      await dialog.waitFor({ state: 'detached' });
    },
  );

  it('keeps its shell and what it wrote when the window is loaded again', async () => {
    await terminal.type('NOTE="still the same shell"; echo no""ted');
    await terminal.shows('noted');
    await app.page.reload();
    await terminal.input.waitFor({ state: 'attached' });
    await terminal.shows('HELLO FROM THE TERMINAL');
    await terminal.type('echo "It is $NOTE."');
    await terminal.shows('It is still the same shell.');
  });

  it('writes out what could make a pasted command look like a comment', async () => {
    await terminal.pasteText('echo hi\u00a0# \u05d0; echo run\n');
    const dialog = app.page.getByRole('dialog', { name: 'Paste these lines?' });
    expect(await dialog.innerText()).toContain(String.raw`echo hi\u00a0# \u05d0; echo run`);
    await dialog.getByRole('button', { name: 'Cancel' }).click();
    await dialog.waitFor({ state: 'detached' });
  });

  it('asks before it pastes lines while a command runs', async () => {
    const dialog = app.page.getByRole('dialog', { name: 'Paste these lines?' });
    await terminal.type('echo "It r""eads."; read -r word; echo "It read $word."');
    await terminal.shows('It reads.');
    await terminal.pasteText('no\n');
    await dialog.getByRole('button', { name: 'Cancel' }).click();
    await dialog.waitFor({ state: 'detached' });
    await terminal.pasteText('yes\n');
    await dialog.getByText('yes').waitFor();
    await dialog.getByRole('button', { name: 'Paste' }).click();
    await terminal.shows('It read yes.');
    await expect.poll(() => terminal.input.evaluate((input) => input === document.activeElement)).toBe(true);
  });

  it('is opened for one member alone', async () => {
    await terminal.openFor('For n2 only');
    await terminal.type('etcdctl member list | wc -l; echo "endpoints: ${ETCDCTL_ENDPOINTS//[^,]/}."');
    await terminal.shows('endpoints: .');
    const name = await app.page.getByRole('tab', { name: /^1: / }).innerText();
    await terminal.shows(`${name.replace('1: ', '')}/n2 `);
  });

  it('is left by F6, and its shell says how it ended', async () => {
    await terminal.type('exit 3');
    await app.page.getByText('The shell ended with code 3.').waitFor();
    await app.page.getByRole('button', { name: 'Restart the shell' }).click();
    await terminal.type('echo back a""gain');
    await terminal.shows('back again');
    await app.page.keyboard.press('F6');
    const tab = app.page.getByRole('tab', { name: /^2: .*\/n2$/ });
    expect(await tab.evaluate((element) => element === document.activeElement)).toBe(true);
    await app.page.keyboard.press('Delete');
    const dialog = app.page.getByRole('dialog', { name: 'Close terminal 2?' });
    await dialog.getByRole('button', { name: 'Close terminal' }).click();
    await tab.waitFor({ state: 'detached' });
  });

  it('runs a command of the command log, typed there without Enter', async () => {
    await app.page.getByRole('main', { name: 'Cluster' }).click({ position: { x: 4, y: 4 } });
    await app.page.keyboard.press('F5');
    await app.page.getByRole('button', { name: 'etcdctl log', exact: true }).click();
    const command = app.page.getByRole('row', { name: /etcdctl endpoint status/ });
    await command.hover();
    await command.getByRole('button', { name: 'Type it in a new terminal, without pressing Enter' }).click();
    await terminal.shows('etcdctl endpoint status --write-out=table');
    await app.page.keyboard.press('Enter');
    await terminal.shows(/[|│]\shttp:\/\/127\.0\.0\.1:/);
  });

  it(
    'types a command into a new terminal, so that neither a running program nor an open quote gets it',
    { tags: ['long'] },
    async () => {
      await terminal.type('echo "It w""aits."; read -r line; echo "It got <$line>."');
      await terminal.shows('It waits.');
      await app.page.keyboard.type("echo 'unclosed ");
      await app.page.getByRole('button', { name: 'etcdctl log', exact: true }).click();
      const command = app.page.getByRole('row', { name: /etcdctl endpoint status/ });
      await command.hover();
      await command
        .getByRole('button', { name: 'Type it in a new terminal, without pressing Enter' })
        .click();
      await terminal.shows('etcdctl endpoint status --write-out=table');
      await terminal.input.press('Enter');
      await terminal.shows(/[|│]\shttp:\/\/127\.0\.0\.1:/);
      expect(await app.page.getByText('It got <etcdctl').count()).toBe(0);
    },
  );

  it('is opened from the menu of a node, and saves a snapshot of it', async () => {
    await app.page.getByRole('button', { name: 'etcdctl log', exact: true }).click();
    await app.page.getByRole('option', { name: /^n3, / }).click({ button: 'right' });
    await app.page.getByRole('menuitem', { name: /^Open terminal/ }).click();
    await terminal.shows('/n3 ');
    await expect.poll(() => terminal.input.evaluate((input) => input === document.activeElement)).toBe(true);
    await terminal.type('file=$(mktemp); etcdctl snapshot save "$file" 2>/dev/null; rm "$file"');
    await terminal.shows('Snapshot saved at');
  });
});
