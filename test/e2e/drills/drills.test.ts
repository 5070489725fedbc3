import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { type App, launch } from '../../support/app/app';
import { downloadTo } from '../../support/app/downloads';
import { TestHome } from '../../support/app/home';
import { untilNext } from '../../support/drill-screens';
import { button } from '../../support/screens';
import { until } from '../../support/until';
import { openArea } from '../../support/views/area';

let home: TestHome;
let app: App;
beforeAll(async () => {
  home = await TestHome.make();
  app = await launch(home);
  await openArea(app.page, 'Drills');
});
afterAll(() => home.dispose());

it('a drill is edited with errors and completion, and saved as a copy', async () => {
  const { page } = app;
  await page.getByRole('radio', { name: 'YAML' }).click();
  const step =
    '  - title: Wait\n    say: Nothing yet.\n  - title: Crash\n    say: Look.\n    do:\n      - kill: fo';
  await page
    .getByRole('textbox', { name: 'YAML of the drill' })
    .fill(`title: Mine\nabout: My own.\nsteps:\n${step}`);
  await page.getByText(/^Line 9: “kill” must be .*follower/).waitFor();
  await page.locator('.cm-lintRange-error').waitFor();
  expect(await button(page, 'Run').isDisabled()).toBe(true);
  await page.keyboard.type('l');
  await page.getByRole('option', { name: 'follower' }).click();
  expect(await page.getByRole('textbox', { name: 'YAML of the drill' }).innerText()).toMatch(
    /- kill: follower$/,
  );
  await button(page, 'Save a copy').click();
  await page.getByRole('list', { name: 'Yours' }).getByRole('button', { name: 'Mine' }).waitFor();
});

it('it is presented by keys, goes back without undoing, and outlives a reload', async () => {
  const { page } = app;
  await button(page, 'Present step by step').click();
  await untilNext(page, 'Crash');
  expect(await page.getByRole('navigation').count()).toBe(0);
  expect(await button(page, 'Kill leader').count()).toBe(0);
  await page.getByRole('option').first().click();
  await page.keyboard.press('ArrowRight');
  await untilNext(page, 'Check the promises');
  await page.keyboard.press('ArrowLeft');
  await page.getByText('Nothing yet.').waitFor();
  await page.keyboard.press('F11');
  await page.getByRole('navigation').waitFor();
  await page.reload();
  await openArea(page, 'Drills');
  await page.getByText(/^Killed n\d$/).waitFor();
  await button(page, 'Next step').click();
  await page.getByText('Every promise held').waitFor({ timeout: 90_000 });
});

it('its report is saved as a file, and closing it leaves no cluster', async () => {
  const { page } = app;
  const file = join(home.folder, 'report.html');
  await downloadTo(app, file);
  await button(page, 'HTML with timeline').click();
  await until('the report is saved', () => /<h1>Mine<.*<svg .*<\/html>/.test(readFileSync(file, 'utf8')));
  await button(page, 'Close and delete its cluster').click();
  await openArea(page, 'Cluster');
  await button(page, 'Create a 3-node cluster').waitFor();
});

it.each(['Cut the leader off', 'Lose the majority'])(
  'the built-in drill “%s” holds its promises',
  async (title) => {
    const { page } = app;
    await openArea(page, 'Drills');
    await button(page, title).click();
    await button(page, 'Run').click();
    await page.getByText('Every promise held').waitFor({ timeout: 90_000 });
    await page.getByRole('table', { name: 'Changes of leader' }).waitFor();
    await button(page, 'Close and delete its cluster').click();
    await page
      .getByRole('listitem')
      .filter({ has: button(page, title) })
      .getByRole('img', { name: 'Last run: Every promise held' })
      .waitFor();
  },
);

it('quitting in the middle of a built-in drill leaves no cluster', async () => {
  const { page } = app;
  const clusters = () => readdirSync(join(home.data, 'clusters'));
  await openArea(page, 'Drills');
  await button(page, 'Hang the leader').click();
  await button(page, 'Run').click();
  await page.getByText(/^Paused n\d$/).waitFor({ timeout: 60_000 });
  expect(clusters()).toHaveLength(1);
  await app.close();
  expect(clusters()).toEqual([]);
});

it(
  'a drill’s cluster that a kill left behind is named as such, until it is renamed',
  { tags: ['long'] },
  async () => {
    const killed = await launch(home);
    await openArea(killed.page, 'Drills');
    await button(killed.page, 'Present step by step').click();
    await untilNext(killed.page, 'Kill the leader');
    expect(await killed.page.getByText('is left over').count()).toBe(0);
    await killed.kill();
    const { page } = await launch(home);
    await openArea(page, 'Cluster');
    const notice = page.getByText('is left over from the drill “Kill the leader”');
    await notice.waitFor();
    await button(page, 'Rename…').click();
    await page.getByRole('dialog').getByRole('textbox').fill('mine');
    await page.keyboard.press('Enter');
    await notice.waitFor({ state: 'detached' });
  },
);
