import type { Page } from 'playwright-core';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { TestHome } from '../../support/app/home';
import { Keyboard } from '../../support/app/keyboard';
import { startCluster, type TestCluster } from '../../support/etcd/etcd';
import { putAll, putNumbered } from '../../support/etcd/put-all';
import { ContentsView } from '../../support/keys/contents-view';
import { launchOnField } from '../../support/keys/field-window';
import { KeysView } from '../../support/views/keys-view';

const long = { tags: ['long'] };
let home: TestHome;
let cluster: TestCluster;
let page: Page;
let view: ContentsView;
let keys: KeysView;
let keyboard: Keyboard;

const put = (...names: string[]) =>
  putAll(
    cluster.endpoints[0] ?? '',
    names.map((name) => [name, 'v'] as const),
  );
const stored = async (prefix: string) =>
  (await cluster.etcdctl(['get', prefix, '--prefix', '--keys-only'])).split('\n').filter(Boolean);
const bar = () => page.getByRole('region', { name: 'Selected keys' });
const selected = (count: string) => bar().getByText(`${count} selected`, { exact: true }).waitFor();
const choose = (action: string) => bar().getByRole('button', { name: action }).click();
const tableRow = (name: string) =>
  view.table.getByRole('option').filter({ has: page.getByText(name, { exact: true }) });

async function apply(button: string): Promise<void> {
  await page.getByRole('dialog').getByRole('button', { name: button }).click();
  await page.getByRole('dialog').waitFor({ state: 'detached' });
}
/** Types over what is selected in the form's field, and submits it. */
async function answer(field: string, text: string): Promise<void> {
  await page.getByRole('combobox', { name: field }).and(page.locator(':focus')).waitFor();
  await keyboard.type(text);
  await keyboard.press('Enter');
}

beforeAll(async () => {
  [home, cluster] = await Promise.all([TestHome.make(), startCluster({ size: 1 })]);
  ({ page } = await launchOnField(home, cluster));
  [view, keys, keyboard] = [new ContentsView(page), new KeysView(page), new Keyboard(page)];
});
afterAll(async () => {
  await home.dispose();
  await cluster.dispose();
});

it('deletes picked keys with two more clicks, and renames a key with its unsaved edit', async () => {
  await put('/pick/b', '/pick/c', '/pick/d');
  await view.goTo('prefix', '/pick/');
  await tableRow('b').click();
  await tableRow('d').click({ modifiers: ['ControlOrMeta'] });
  await put('/pick/a');
  await tableRow('a').waitFor();
  await selected('2 keys');
  await choose('Delete');
  await apply('Delete 2 keys');
  expect(await stored('/pick/')).toEqual(['/pick/a', '/pick/c']);
  await bar().waitFor({ state: 'detached' });

  await view.goTo('key', '/pick/c');
  await keys.type('edited');
  await keyboard.press('F2');
  await answer('New name', 'z');
  await apply('Move 1 key');
  await page.getByRole('textbox', { name: 'Value of /pick/z' }).getByText('edited').waitFor();
  await keys.save();
  expect(await cluster.etcdctl(['get', '/pick/', '--prefix'])).toContain('/pick/a\nv\n/pick/z\nedited');
});

it('copies a range of rows that are not loaded', long, async () => {
  await putNumbered(cluster.endpoints[0] ?? '', '/range/', 2000);
  await view.goTo('prefix', '/range/');
  await page.getByText('2,000 keys.').waitFor();
  await tableRow('10').click();
  await keyboard.press('Shift+End');
  await selected('1,990 keys');
  await keyboard.press('Shift+ArrowUp');
  await selected('1,989 keys');
  await choose('Copy to');
  await answer('To folder', '/copied');
  await apply('Copy 1,989 keys');
  const wanted = Array.from({ length: 1989 }, (_, at) => `/copied/${at + 10}`);
  expect(await stored('/copied/')).toEqual(wanted.sort());
});

it("takes only the keys of a folder that the tree's filter shows", long, async () => {
  await put('/shown/a-stale', '/shown/b-stale', '/shown/c-stale', '/shown/fresh');
  await keyboard.press('Control+f');
  await keyboard.type('-stale');
  await page.getByText(/^3 of .* keys match/).waitFor();
  await keys.row('/shown/, folder, 3 keys').click({ modifiers: ['ControlOrMeta'] });
  await keys.row('/shown/b-stale').click({ modifiers: ['ControlOrMeta'] });
  await selected('2 keys');
  await keys.row('/shown/a-stale').click({ button: 'right' });
  await page.getByRole('menuitem', { name: 'Delete 2 keys…' }).click();
  await apply('Delete 2 keys');
  expect(await stored('/shown/')).toEqual(['/shown/b-stale', '/shown/fresh']);
  await keyboard.press('Control+f', 'Escape');
});

it('gives all hits of a search a lease, and moves them with it', long, async () => {
  await put('/hits/a/needle', '/hits/b/needle', '/hits/c/needle', '/hits/hay');
  await keyboard.press('Control+Shift+F');
  await keyboard.fill(page.getByRole('textbox', { name: 'Search for' }), '/needle');
  await keyboard.press('Enter');
  await page.getByRole('option', { name: '/hits/c/needle' }).click();
  await keyboard.press('Control+a', 'Control+Space');
  await selected('2 keys');
  await choose('Lease');
  await page.getByLabel('Or a new TTL').fill('600');
  await keyboard.press('Enter');
  await apply('Apply 2');
  await choose('Move');
  await answer('To folder', '/found');
  await apply('Move 2 keys');
  expect(await stored('/hits/')).toEqual(['/hits/c/needle', '/hits/hay']);
  const moved = await cluster.etcdctl(['get', '/found/', '--prefix', '-w', 'json']);
  expect(moved.match(/"lease":/g)).toHaveLength(2);
});

it('follows an open folder to its new name', long, async () => {
  await put('/before/a', '/before/b/c');
  await view.goTo('prefix', '/before/');
  await keyboard.command('Rename or move');
  await answer('New name', 'after');
  await apply('Move 2 keys');
  await page.getByRole('region', { name: 'Folder /after/', exact: true }).waitFor();
  expect(await stored('/after/')).toEqual(['/after/a', '/after/b/c']);
});
