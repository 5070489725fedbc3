import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { downloadTo } from '../../support/app/downloads';
import { DesktopApp } from '../../support/app/desktop-app';
import { TestHome } from '../../support/app/home';
import { Keyboard } from '../../support/app/keyboard';
import { startCluster } from '../../support/etcd/etcd';
import { forTest } from '../../support/for-test';
import { ContentsView } from '../../support/keys/contents-view';
import { launchOnField } from '../../support/keys/field-window';

it('a dropped YAML file is imported below a prefix, and exported again with its secret masked', async () => {
  const cluster = await forTest(startCluster({ size: 1 }));
  const home = await forTest(TestHome.make());
  const app = await launchOnField(home, cluster);
  const { page } = app;
  const keyboard = new Keyboard(page);

  const dataTransfer = await page.evaluateHandle(() => {
    const dragged = new DataTransfer();
    dragged.items.add(new File(['db:\r\n  port: 0080\r\n  password: hunter22\r\nnone:\r\n'], 'shop.yml'));
    return dragged;
  });
  await page.getByRole('tree').dispatchEvent('dragenter', { dataTransfer });
  await page.getByText('Drop the file to import its keys').dispatchEvent('drop', { dataTransfer });
  await page.getByText('The file has 2 keys. 1 entry without a value').waitFor();
  await keyboard.fill(page.getByRole('combobox', { name: 'Import under the prefix' }), '/shop/');
  await page.getByText('/shop/db/port').waitFor();
  await keyboard.activate(page.getByRole('button', { name: 'Review…' }));
  await page.getByRole('button', { name: 'Import 2 keys into Staging' }).click();
  await expect.poll(() => cluster.etcdctl(['get', '/shop/db/port', '--print-value-only'])).toBe('0080\n');

  const file = join(home.folder, 'shop.yaml');
  if (app instanceof DesktopApp)
    await app.electron.evaluate(({ dialog }, filePath) => {
      dialog.showSaveDialog = () => Promise.resolve({ canceled: false, filePath });
    }, file);
  else await downloadTo(app, file);
  await new ContentsView(page).goTo('prefix', '/shop/');
  await keyboard.command('Export this folder to a file…');
  await page
    .getByRole('radiogroup', { name: 'These keys hold secrets, for example /shop/db/password' })
    .waitFor();
  await page.getByRole('combobox', { name: 'Format' }).click();
  await page.getByRole('option', { name: 'Nested YAML' }).click();
  await page.getByRole('dialog').getByRole('button', { name: 'Export', exact: true }).click();
  await expect
    .poll(() => readFileSync(file, 'utf8'))
    .toMatch(/^db:\n {2}password: "\[masked.*\n {2}port: "0080"\n$/);
  expect(readFileSync(file, 'utf8')).not.toContain('hunter22');
});
