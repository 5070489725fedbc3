import type { Page } from 'playwright-core';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { launch } from '../../support/app/app';
import { TestHome } from '../../support/app/home';
import { Keyboard } from '../../support/app/keyboard';
import { startCluster, type TestCluster } from '../../support/etcd/etcd';
import { putAll } from '../../support/etcd/put-all';
import { ConnectionView } from '../../support/views/connection-view';
import { KeysView } from '../../support/views/keys-view';

const NAMES = ['a/b/c/10/Shard', 'a/b/c/9/Shard', 'own/', 'own/in/key', 'shop||cart:ada'];

let home: TestHome;
let cluster: TestCluster;
let page: Page;
let keys: KeysView;
let keyboard: Keyboard;

beforeAll(async () => {
  home = await TestHome.make();
  [{ page }, cluster] = await Promise.all([launch(home), startCluster({ size: 1 })]);
  await putAll(
    cluster.endpoints.join(),
    NAMES.map((name) => [name, 'v']),
  );
  [keys, keyboard] = [new KeysView(page), new Keyboard(page)];
  const connection = new ConnectionView(page);
  await connection.openNew();
  await connection.type({ Name: 'other', Endpoints: cluster.endpoints.join() });
  await connection.saveAndConnect();
  await keys.open();
});
afterAll(() => Promise.all([home.dispose(), cluster.dispose()]));

const menu = () => page.getByRole('button', { name: /^Folder delimiter/ });
const entry = (name: string) => page.getByRole('menuitemcheckbox', { name });
/** What each row shows on hover. */
const paths = () =>
  page.getByRole('treeitem').evaluateAll((rows) => rows.map((row) => row.getAttribute('title')));
const chosen = () => page.getByRole('treeitem', { selected: true }).getAttribute('title');

async function chooseByKeys(name: string): Promise<void> {
  await keyboard.activate(menu());
  await keyboard.downTo(entry(name));
  await keyboard.press('Enter');
  await page.getByRole('menu').waitFor({ state: 'detached' });
}

it('joins chains of folders, but none that has a value, and the arrows walk through them', async () => {
  await expect.poll(paths).toEqual(['a/', 'own/', 'shop||cart:ada']);
  await chooseByKeys('Join chains of folders');
  await expect.poll(paths).toEqual(['a/b/c/', 'own/', 'shop||cart:ada']);
  await keyboard.tabTo(page.getByRole('tree'));
  await keyboard.press('Home', 'ArrowRight');
  await expect.poll(paths).toEqual(['a/b/c/', 'a/b/c/9/', 'a/b/c/10/', 'own/', 'shop||cart:ada']);
  await keyboard.press('ArrowDown', 'ArrowDown');
  await expect.poll(chosen).toBe('a/b/c/10/');
  await keyboard.press('ArrowLeft');
  await expect.poll(chosen).toBe('a/b/c/');
});

it("shows etcd's own order when asked to, and the folder of keys that have one name", async () => {
  await menu().click();
  await entry('Sort numbers by value').click();
  await expect.poll(paths).toEqual(['a/b/c/', 'a/b/c/10/', 'a/b/c/9/', 'own/', 'shop||cart:ada']);
  await keys.row('a/b/c/9/, folder, 1 key').click();
  await keys.row('a/b/c/9/Shard').getByText('9/', { exact: true }).waitFor();
  await chooseByKeys('Sort numbers by value');
  await expect.poll(async () => (await paths())[1]).toBe('a/b/c/9/');
});

it('splits at several delimiters, refuses one that contains another, and remembers them', async () => {
  await chooseByKeys('Another, or several…');
  const field = page.getByRole('textbox', { name: 'Delimiters' });
  await keyboard.fill(field, '/ || |');
  await keyboard.press('Enter');
  await page.getByText('|| contains |, so it would never be found.').waitFor();
  await keyboard.press('Backspace', ':', 'Enter');
  await expect.poll(paths).toContain('shop||cart:');
  await page.reload();
  await expect.poll(paths).toContain('shop||cart:');
});
