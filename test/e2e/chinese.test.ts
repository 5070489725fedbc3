import { afterAll, beforeAll, expect, it } from 'vitest';
import { type App, launch } from '../support/app/app';
import { TestHome } from '../support/app/home';
import { runCli } from '../support/cli';
import { flawsInChinese } from '../support/language/chinese';
import { openArea } from '../support/views/area';
import { ClusterView } from '../support/views/cluster-view';
import { KeysView } from '../support/views/keys-view';

let home: TestHome;
let app: App;
beforeAll(async () => {
  home = await TestHome.make();
  app = await launch(home);
  const cluster = new ClusterView(app.page);
  await cluster.createWithOneClick();
  await cluster.untilLed(3);
});
afterAll(() => home.dispose());

const HAN = /\p{Script=Han}/u;

it('each area has no English and no clipped text in Chinese', async () => {
  for (const area of [
    'Cluster',
    'Keys',
    'Watch',
    'Leases',
    'Access',
    'Patterns',
    'Drills',
    'Replay',
    'Clients',
  ]) {
    await openArea(app.page, area);
    if (area === 'Drills')
      await app.page.getByRole('heading', { name: 'Kill the leader', level: 2 }).waitFor();
    expect.soft(await flawsInChinese(app.page), area).toEqual([]);
  }
});

it('the setting switches every open window and the command, and an unsaved edit stays', async () => {
  const { page } = app;
  const keys = new KeysView(page);
  await keys.open();
  await keys.create('mode', 'calm');
  await keys.type('loud');
  const other = await app.newWindow();
  await other.getByRole('button', { name: 'Settings' }).click();
  await other.getByRole('main', { name: 'Settings' }).waitFor();
  expect.soft(await flawsInChinese(other)).toEqual([]);
  await other.getByRole('radio', { name: '简体中文' }).click();
  await other.getByRole('main', { name: '设置' }).waitFor();
  await page.getByRole('button', { name: '设置' }).waitFor();
  expect(await page.locator('html').getAttribute('lang')).toBe('zh-CN');
  expect(await page.locator('.cm-content').innerText()).toBe('loud');

  await page.keyboard.press('Control+k');
  await page.keyboard.type('check for updates');
  await page.getByRole('option', { name: '检查更新' }).waitFor();
  await page.keyboard.press('Escape');

  const status = async (variable: string, ...flags: string[]) =>
    (await runCli(['status', ...flags], { env: { ...home.env(), QUORATE_LANG: variable } })).stdout;
  const said = await Promise.all([status(''), status('en'), status('zh-CN', '--json')]);
  expect(said.map((text) => HAN.test(text))).toEqual([true, false, false]);

  await other.getByRole('radio', { name: 'English' }).click();
  await page.getByRole('button', { name: 'Discard' }).click();
});
