import type { Page } from 'playwright-core';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { TestHome } from '../../support/app/home';
import { startCluster, type TestCluster } from '../../support/etcd/etcd';
import { ContentsView } from '../../support/keys/contents-view';
import { fieldValue } from '../../support/keys/field';
import { launchOnField, storedIn } from '../../support/keys/field-window';
import { seen } from '../../support/screens';
import { KeysView } from '../../support/views/keys-view';
import { ValueView } from '../../support/views/value-view';

/* What the other tests of this folder do by keyboard is done by mouse here, and the other way round. */

let home: TestHome;
let cluster: TestCluster;
let page: Page;
let keys: KeysView;
let view: ContentsView;
let value: ValueView;

beforeAll(async () => {
  [home, cluster] = await Promise.all([TestHome.make(), startCluster({ size: 1 })]);
  ({ page } = await launchOnField(home, cluster));
  [keys, view, value] = [new KeysView(page), new ContentsView(page), new ValueView(page)];
});
afterAll(() => Promise.all([home.dispose(), cluster.dispose()]));

const stored = (key: string) => expect.poll(() => storedIn(cluster, key));
const box = (name: string) => page.getByRole('combobox', { name, exact: true });
const closed = () => page.getByRole('dialog').waitFor({ state: 'detached' });
const fieldsOf = (key: string) => cluster.etcdctl(['get', key, '--write-out=fields']);

it('by mouse, a Kubernetes object is saved', async () => {
  await view.goTo('key', '/registry/namespaces/default');
  await value.replace('Active', 'Asleep');
  await view.click('Save');
  await page.getByRole('textbox', { name: 'Type “default” to confirm' }).fill('default');
  await view.click('Write to etcd');
  await expect.poll(() => fieldsOf('/registry/namespaces/default')).toContain('Asleep');
});

it('“Collapse all” also closes the folders above the keyboard’s row', async () => {
  await view.goTo('key', '/registry/pods/default/web-0');
  await view.pick('More', 'Show the open key in the tree');
  const open = page.getByRole('treeitem', { expanded: true });
  await page.getByRole('treeitem', { name: '/registry/pods/default/web-0', exact: true }).click();
  await view.pick('More', 'Collapse all');
  await expect.poll(() => open.count()).toBe(0);
  // The tree shows a new key only after it has done all that was asked before.
  await cluster.etcdctl(['put', 'zz', '']);
  await page.getByRole('treeitem', { name: 'zz' }).waitFor();
  expect(await open.count()).toBe(0);
});

it('by mouse, an edit is formatted and merged', async () => {
  await cluster.etcdctl(['put', 'a.yaml', 'a: 1\n']);
  await view.goTo('key', 'a.yaml');
  await value.replace('1', '   2');
  await view.click('Format');
  await view.button('Format').waitFor({ state: 'detached' });
  await cluster.etcdctl(['put', 'a.yaml', 'a: 3\n']);
  await view.click('Save', 'Merge…');
  await page.getByRole('radio', { name: 'Yours' }).click();
  await view.click('Merge', 'Save');
  await stored('a.yaml').toEqual(Buffer.from('a: 2\n'));
});

it('a key is duplicated and gets a lease, by mouse and by keyboard', async () => {
  const { keyboard } = value;
  await view.goTo('key', '/apisix/plugins');
  await view.choose('Duplicate…');
  await keys.typeNew({ key: 'first' });
  await keys.submitNew();
  await page.getByRole('textbox', { name: 'Value of first' }).waitFor();
  await view.choose('Change lease…');
  await page.getByLabel('Or a new TTL').fill('9000');
  await view.click('Change');
  await value.says(/2 h \d+ min left/);
  await closed();
  await keyboard.command('Duplicate the open key…');
  await keyboard.fill(box('Key'), 'second\n');
  await page.getByRole('textbox', { name: 'Value of second' }).waitFor();
  await keyboard.command('Change the lease of the open key…');
  await keyboard.fill(box('Lease'), '694d8b1d8c332b05');
  await keyboard.activate(view.button('Change'));
  await closed();
  expect(await fieldsOf('second')).toContain('7587873906211629829');
  await stored('second').toEqual(fieldValue('/apisix/plugins'));
});

it('by mouse, a folder gets a schema and a column, and is duplicated', async () => {
  const close = () => page.getByRole('dialog').getByRole('button', { name: 'Close' }).last().click();
  await view.goTo('prefix', '/vitess/zone1/tablets/zone1-0000000100/');
  await view.pick('Other tools for this folder', 'Protobuf schemas…');
  const [chooser] = await Promise.all([page.waitForEvent('filechooser'), view.click('Add files…')]);
  const buffer = Buffer.from('syntax = "proto3"; message Tablet { string host = 2; }');
  await chooser.setFiles({ name: 'tablet.proto', mimeType: 'text/plain', buffer });
  await expect.poll(() => box('Message type').inputValue()).toBe('Tablet');
  await view.click('Bind');
  await close();
  await view.field.fill('.host');
  await view.click('Add the column');
  await expect.poll(() => view.rows(2)).toEqual(['Tablet|db-0']);
  await view.pick('Other tools for this folder', 'Duplicate folder…');
  await box('New prefix').fill('twin/');
  await view.click('Review…');
  await page.getByRole('button', { name: /^Copy \d+ keys? to/ }).click();
  await seen(page, /^Copied \d+ key/);
});

it('a search gets its mode, case and filter by keyboard, keeps its hits in a low window, and is saved by mouse', async () => {
  const { keyboard } = value;
  await page.setViewportSize({ width: 1000, height: 640 });
  await keyboard.press('Control+Shift+F');
  await keyboard.fill(page.getByRole('textbox', { name: 'Search for' }), '/myapp/config.*');
  await keyboard.activate(box('How to match'));
  await page.getByRole('option', { name: 'Contains' }).and(page.locator(':focus')).waitFor();
  await keyboard.press('End');
  await page.getByRole('option', { name: 'Regex' }).and(page.locator(':focus')).waitFor();
  await keyboard.press('Enter');
  await box('How to match').and(page.locator(':focus')).waitFor();
  for (const name of ['Match case', 'Filters']) await value.press(name);
  await cluster.etcdctl(['put', '/myapp/CONFIG', 'short']);
  await keyboard.fill(page.getByLabel('Maximum bytes'), '50\n');
  await page.getByRole('option', { name: '/myapp/config.toml' }).waitFor();
  await seen(page, /^1 hit in/);
  const pane = page.getByRole('region', { name: 'Advanced search' });
  expect(await pane.evaluate((all) => all.scrollHeight - all.clientHeight)).toBe(0);
  await view.click('Save this search…', 'Save');
  await page.getByRole('list', { name: 'Bookmarks' }).getByText('/myapp/config.*').waitFor();
});
