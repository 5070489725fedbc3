import type { Locator } from 'playwright-core';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { type App, launch } from '../support/app/app';
import { TestHome } from '../support/app/home';
import { Keyboard } from '../support/app/keyboard';
import { until } from '../support/until';

let home: TestHome;
let app: App;
beforeEach(async () => {
  home = await TestHome.make();
  app = await launch(home);
});
afterEach(() => home.dispose());

async function box(of: Locator) {
  const found = await of.boundingBox();
  if (!found) throw new Error(`${of.toString()} is not shown`);
  return found;
}

it('a larger interface keeps its menus at their buttons and its edges at the pointer, also after a reload', async () => {
  const { page } = app;
  const opener = page.getByRole('button', { name: /^Connection/ });
  const before = await box(opener);
  // A browser keeps these keys to itself.
  if (app.host === 'desktop') await page.keyboard.press('Control+=');
  else await new Keyboard(page).command('Larger interface');
  await until('the window is drawn at 110 %', async () => (await box(opener)).height > before.height * 1.05);

  await page.keyboard.press('Control+,');
  await page.getByRole('radio', { name: '150 %' }).click();
  await until('the window is drawn at 150 %', async () => (await box(opener)).height > before.height * 1.45);
  await opener.click();
  const [button, menu] = [await box(opener), await box(page.getByRole('menu'))];
  expect(Math.abs(menu.x - button.x)).toBeLessThan(12);
  expect(Math.abs(menu.y - button.y - button.height)).toBeLessThan(12);
  await page.keyboard.press('Escape');

  await page.getByRole('button', { name: 'Logs', exact: true }).click();
  const edge = page.getByRole('slider', { name: 'Height of the dock' });
  const grip = await box(edge);
  const [x, y] = [grip.x + grip.width / 2, grip.y + grip.height / 2];
  await page.mouse.move(x, y);
  await page.mouse.down();
  await page.mouse.move(x, y + 30, { steps: 3 });
  await page.mouse.up();
  expect((await box(edge)).y - grip.y).toBeCloseTo(30, -1);

  await page.reload();
  await until('it is drawn at 150 % again', async () => (await box(opener)).height > before.height * 1.45);
});
