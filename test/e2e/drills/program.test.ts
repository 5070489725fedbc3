import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { type App, launch } from '../../support/app/app';
import { downloadTo } from '../../support/app/downloads';
import { TestHome } from '../../support/app/home';
import { processesWith } from '../../support/app/leaks';
import { ETCDCTL_WRITER } from '../../support/program-drills';
import { askForProgram } from '../../support/program-screens';
import { button } from '../../support/screens';
import { until } from '../../support/until';

let home: TestHome;
let app: App;
beforeAll(async () => {
  home = await TestHome.make();
  app = await launch(home);
});
afterAll(() => home.dispose());

/** Its command line names the home, and it leaves the program's process group. */
const DAEMON = `node -e "child_process.spawn('sh', ['-c', 'sleep 600; :', process.cwd() + '/daemon'], { detached: true, stdio: 'ignore' }).unref()"`;
const daemons = () => processesWith(join(home.folder, 'daemon'));

it('a folder that does not exist is refused in the dialog', async () => {
  const { page } = app;
  await askForProgram(page, 'true', join(home.folder, 'missing'));
  await button(page, 'Run').last().click();
  await page.getByRole('dialog').getByText('no such file or directory').first().waitFor();
  await button(page, 'Cancel').click();
});

it('a program that ends early has its output and a report, and leaves no process', async () => {
  const { page } = app;
  writeFileSync(join(home.folder, 'quorate.yaml'), 'keys: { greeting: <b>hello</b> }');
  await askForProgram(page, `${DAEMON}; etcdctl get greeting; exit 3`, '~');
  await page.keyboard.press('Enter');
  await page.getByText('It ended before the drill did, with status 3.').waitFor({ timeout: 90_000 });
  await page.getByRole('region', { name: 'Output of your program' }).getByText('<b>hello</b>').waitFor();
  await until('the daemon has ended', () => daemons().length === 0);
  const file = join(home.folder, 'report.xml');
  await downloadTo(app, file);
  await button(page, 'JUnit XML').click();
  await until('the report is saved', () => readFileSync(file, 'utf8').includes('type="ended-early"'));
  await button(page, 'Close and delete its cluster').click();
  await button(page, 'Run my program…').click();
  expect(await page.getByRole('textbox', { name: 'Command' }).inputValue()).toMatch(/exit 3$/);
  await button(page, 'Cancel').click();
});

it('a program that survives is ended with its drill', { tags: ['long'] }, async () => {
  const { page } = app;
  await askForProgram(page, `trap '' TERM; : ${home.folder}/writer; ${ETCDCTL_WRITER}`, '~');
  await page.keyboard.press('Enter');
  await page.getByText('Your program survived.').waitFor({ timeout: 90_000 });
  await until('the program has ended', () => processesWith(`${home.folder}/writer`).length === 0);
  await button(page, 'Close and delete its cluster').click();
});

it('quitting ends a program that has not connected, and its daemon', { tags: ['long'] }, async () => {
  const { page } = app;
  await askForProgram(page, `${DAEMON}; sleep 600`, '~');
  await page.keyboard.press('Enter');
  await until('the daemon runs', () => daemons().length > 0);
  await app.close();
  expect(daemons()).toEqual([]);
});
