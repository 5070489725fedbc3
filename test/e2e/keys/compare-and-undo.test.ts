import { afterAll, beforeAll, expect, it } from 'vitest';
import { launch } from '../../support/app/app';
import { TestHome } from '../../support/app/home';
import { putAll } from '../../support/etcd/put-all';
import { unnamedControlsIn } from '../../support/unnamed-controls';
import { ClusterView } from '../../support/views/cluster-view';
import { KeysView } from '../../support/views/keys-view';

let home: TestHome;
let keys: KeysView;
let endpoint = '';

beforeAll(async () => {
  home = await TestHome.make();
  const { page } = await launch(home);
  keys = new KeysView(page);
  const cluster = new ClusterView(page);
  await cluster.createWithOneClick();
  await cluster.untilLed(3);
  [endpoint = ''] = await cluster.endpoints();
  await putAll(endpoint, [
    ['live/password', 'old-secret'],
    ['live/port', '80'],
    ['live/retired', 'yes'],
    ['next/added', 'yes'],
    ['next/password', 'new-secret'],
    ['next/port', '80'],
  ]);
  await keys.open();
});
afterAll(async () => {
  await home.dispose();
});

it('applies the checked differences of two folders, and undoes them around a key that changed since', async () => {
  const { page } = keys;
  await keys.row('live/, folder, 3 keys').click({ button: 'right' });
  await page.getByRole('menuitem', { name: 'Compare with…' }).click();
  await page.getByRole('combobox', { name: 'Prefix' }).fill('next/');
  await page.getByRole('button', { name: 'Compare', exact: true }).click();

  const review = page.getByRole('dialog', { name: 'Compare' });
  await review.getByRole('option', { name: /live\/\s*retired/ }).waitFor();
  await page.keyboard.press('ArrowDown');
  await review.getByRole('button', { name: 'Show secrets' }).waitFor();
  expect(await review.innerText()).not.toContain('-secret');
  expect(await unnamedControlsIn(page)).toEqual([]);
  await page.keyboard.press('ArrowDown');
  await page.keyboard.press('Space');
  await review.getByRole('button', { name: /^Apply 2 to / }).click();
  await page.getByText('Changed 2 keys', { exact: true }).first().waitFor();
  await keys.expandAll();
  await keys.row('live/added').waitFor();
  await keys.row('live/retired').waitFor();

  await putAll(endpoint, [['live/password', 'theirs']]);
  await page.keyboard.press('Control+z');
  const undo = page.getByRole('dialog', { name: 'Undo a change' });
  await undo.getByRole('option', { name: /Conflict.*live\/\s*password/ }).waitFor();
  await undo.getByRole('radio', { name: 'Skip' }).click();
  await undo.getByRole('button', { name: /^Undo 1 in / }).click();
  await keys.row('live/added').waitFor({ state: 'detached' });
});
