import type { Page } from 'playwright-core';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { launch } from '../../support/app/app';
import { nodesIn } from '../../support/app/cluster-record';
import { TestHome } from '../../support/app/home';
import { Keyboard } from '../../support/app/keyboard';
import { startCluster, type TestCluster } from '../../support/etcd/etcd';
import { allKeys, keyNames } from '../../support/etcd/etcd-keys';
import { ContentsView } from '../../support/keys/contents-view';
import { fieldValue } from '../../support/keys/field';
import { ClusterView } from '../../support/views/cluster-view';
import { ConnectionView } from '../../support/views/connection-view';
import { KeysView } from '../../support/views/keys-view';
import { LeasesView } from '../../support/views/leases-view';

let home: TestHome;
let other: TestCluster;
let page: Page;
let view: ContentsView;
let keyboard: Keyboard;
const etcdctl = (...args: string[]) =>
  other.etcdctl(
    args,
    nodesIn(home).map(({ clientPort }) => `127.0.0.1:${clientPort}`),
  );
const says = (text: string | RegExp) => page.getByRole('dialog').getByText(text).waitFor();
const closed = () => page.getByRole('dialog').waitFor({ state: 'detached' });
const field = (name: string) => page.getByRole('combobox', { name, exact: true });
const WARNING = 'This is a Kubernetes store';
/** Each sample key is a write of its own, which takes a busy machine long. */
const ONE_BY_ONE = { timeout: 50_000 };

beforeAll(async () => {
  home = await TestHome.make();
  [{ page }, other] = await Promise.all([launch(home), startCluster({ size: 1 })]);
  [view, keyboard] = [new ContentsView(page), new Keyboard(page)];
  await new ClusterView(page).createWithOneClick();
  await new ClusterView(page).untilLed(3);
  const connection = new ConnectionView(page);
  await connection.openNew();
  await connection.type({ Name: 'other', Endpoints: other.endpoints.join() });
  await connection.saveAndConnect();
  await page
    .getByRole('button', { name: /^Connection/ })
    .first()
    .click();
  await page.getByRole('menu').getByText('demo-1').click();
  await new KeysView(page).open();
});
afterAll(() => Promise.all([home.dispose(), other.dispose()]));

it('the sample keyspaces overwrite nothing, and are recognised as a Kubernetes store', async () => {
  await etcdctl('put', '/myapp/config.yaml', 'mine');
  await keyboard.command('Add sample data');
  await page.getByText('You put 91 sample keys').waitFor(ONE_BY_ONE);
  expect(await etcdctl('get', '/myapp/config.yaml')).toContain('mine');
  await page.getByRole('note').getByText(WARNING).waitFor();
  await keyboard.activate(view.button('Got it'));
  await view.button('Got it').waitFor({ state: 'detached' });
});

it('a folder is counted again when its last key is deleted', async () => {
  await etcdctl('put', '/emptied/a', '1');
  await etcdctl('put', '/emptied/b', '1');
  await view.goTo('prefix', '/emptied/');
  await page.getByText('No leases').waitFor();
  await expect.poll(() => view.rows(1)).toEqual(['a', 'b']);
  await etcdctl('del', '--prefix', '/emptied/');
  await page.getByText('No keys start with this any more.').waitFor();
});

it('a table has columns for JSON fields, is sorted by keyboard, and stays sorted', async () => {
  await view.goTo('prefix', '/service/shop/members/');
  await page.getByText('3 with a lease').waitFor();
  await keyboard.fill(view.field, '.xlog_location\n');
  await keyboard.tabTo(view.title('Name'));
  await keyboard.press('ArrowRight');
  await view.title('.xlog_location').and(page.locator(':focus')).waitFor();
  await keyboard.press('Enter');
  await expect
    .poll(() => view.rows(2))
    .toEqual(['pg-3|983886240', 'pg-2|9007199254740992', 'pg-1|9007199254740993']);
  expect(await view.table.innerText()).toContain('postgres://app:••••••••@');
  await etcdctl('put', '/service/shop/members/pg-1', '{"xlog_location":7}');
  await expect.poll(() => view.rows(2)).toEqual(['pg-1|7', 'pg-3|983886240', 'pg-2|9007199254740992']);
  await view.title('.xlog_location').click();
  await expect.poll(() => view.rows(1)).toEqual(['pg-2', 'pg-3', 'pg-1']);
  await view.button('Remove the column .xlog_location').click();
  await expect.poll(() => view.rows(1)).toEqual(['pg-1', 'pg-2', 'pg-3']);
});

it('table and tree say what Kubernetes objects are, and the tree shows sizes or nothing instead', async () => {
  await view.goTo('prefix', '/registry/example.com/widgets/default/');
  await expect
    .poll(() => view.rows(5))
    .toContainEqual(
      expect.stringMatching(/^in-json\|Widget \(example.com\/v1\)\|default\|in-json\|[\da-f-]{36}$/),
    );
  const key = '/registry/example.com/widgets/default/in-json';
  await view.goTo('key', key);
  await keyboard.command('Show the open key in the tree');
  const preview = new KeysView(page).row(key).locator('[data-preview]');
  await expect.poll(() => preview.getAttribute('data-preview')).toBe('Widget, default');
  await keyboard.tabTo(view.button('More'), 'Shift+Tab');
  await keyboard.press('Enter');
  await keyboard.downTo(page.getByRole('menuitemcheckbox', { name: 'Sizes beside keys' }));
  await keyboard.press('Enter');
  await expect.poll(() => preview.getAttribute('data-preview')).toBe(`${fieldValue(key).length} B`);
  await view.button('More').click();
  await page.getByRole('menuitemcheckbox', { name: 'Nothing beside keys' }).click();
  await preview.waitFor({ state: 'detached' });
});

it('a folder is duplicated by keyboard, around a key that exists', async () => {
  await etcdctl('put', '/copy/config.toml', 'mine');
  await view.goTo('prefix', '/myapp/');
  await keyboard.command('Duplicate the open folder…');
  await says(WARNING);
  await keyboard.fill(field('New prefix'), '/copy/\n');
  await keyboard.tabTo(page.getByRole('radio', { name: 'Stop' }));
  await keyboard.press('ArrowRight');
  await page.getByRole('radio', { name: 'Skip' }).and(page.locator(':focus')).waitFor();
  await keyboard.press('Space');
  await page.getByRole('button', { name: 'Copy 3 keys to', disabled: false }).waitFor();
  await keyboard.press('ControlOrMeta+Enter');
  await page.getByText('Copied 3 keys').first().waitFor();
  await closed();
  expect(await etcdctl('get', '/copy/config.toml')).toContain('mine');
});

it('a value is copied to another connection by keyboard, and overwrites only what was shown', async () => {
  const key = '_sd.placement/prod/m3db';
  await other.etcdctl(['put', key, 'old']);
  await view.goTo('key', key);
  await keyboard.command('Copy the value of the open key to another key…');
  await keyboard.activate(view.button('Copy'));
  await says('This is the original.');
  await keyboard.activate(field('To connection'));
  await page.getByRole('option', { name: 'demo-1' }).and(page.locator(':focus')).waitFor();
  await keyboard.downTo(page.getByRole('option', { name: 'other' }));
  await keyboard.press('Enter');
  await field('To connection').and(page.locator(':focus')).waitFor();
  await keyboard.activate(view.button('Copy'));
  await says('Its value is 3 B');
  await other.etcdctl(['put', key, 'newer']);
  await keyboard.activate(view.button('Overwrite it'));
  await says('Its value is 5 B');
  await keyboard.press('Enter');
  await closed();
  expect(await allKeys((...args) => other.etcdctl(args))).toEqual([
    { key: Buffer.from(key), value: fieldValue(key) },
  ]);
});

it('a key gets a new TTL in one step, a lease by its decimal ID, and none', async () => {
  const stored = () => etcdctl('get', '/apisix/plugins', '--write-out=fields');
  await view.goTo('key', '/apisix/plugins');
  await keyboard.command('Change the lease of the open key…');
  await says(WARNING);
  await keyboard.fill(page.getByLabel('Or a new TTL'), '9000\n');
  await closed();
  await page.getByText(/^2 h \d+ min left$/).waitFor();
  for (const id of ['7587873906211629829', '']) {
    await view.choose('Change lease…');
    await field('Lease').fill(id);
    await keyboard.activate(view.button('Change'));
    await closed();
    expect(await stored()).toContain(`"Lease" : ${id || 0}\n`);
  }
});

it.each([
  ['mouse', '/apisix/plugins', () => view.choose('Copy as JSON')],
  ['keyboard', '/myapp/config.toml', () => keyboard.command('Copy the open key as JSON')],
])('a key is copied as JSON by %s', async (_, key, copy) => {
  await view.goTo('key', key);
  await copy();
  await view.goTo('prefix', '/myapp/');
  const pasted = async (): Promise<unknown> => {
    await view.field.clear();
    await view.field.press('Control+v');
    return JSON.parse(await view.field.inputValue());
  };
  await expect.poll(pasted).toMatchObject({ key, value: String(fieldValue(key)) });
});

it('a key is copied as a command, and can be pasted', async () => {
  await view.goTo('key', 'traefik/http/routers/app/rule');
  await view.choose('Copy as curl');
  await page.getByText('--enable-grpc-gateway=true').first().waitFor();
  await keyboard.command('Copy the open key as etcdctl put');
  await page.getByText('Copied as etcdctl put').first().waitFor();
  await view.goTo('prefix', '/myapp/');
  await view.field.press('Control+v');
  await expect
    .poll(() => view.field.inputValue())
    .toBe("etcdctl put traefik/http/routers/app/rule 'Host(`app.example.com`)'");
});

it('removing the samples keeps what was changed, and what was there before', async () => {
  await etcdctl('put', 'compact_rev_key', '2');
  await etcdctl('put', '/apisix/routes/', 'init_dir');
  await view.button('Remove them').click();
  await page.getByText('4 sample keys were changed since').first().waitFor(ONE_BY_ONE);
  expect((await keyNames(etcdctl)).filter((key) => !key.startsWith('/copy/'))).toEqual([
    '/apisix/plugins',
    '/apisix/routes/',
    '/myapp/config.yaml',
    '/service/shop/members/pg-1',
    'compact_rev_key',
  ]);
});

it('after a reload the notice stays dismissed, and the dialogs that write still warn', async () => {
  await view.goTo('key', '/apisix/routes/');
  await page.reload();
  for (const action of ['New key in this folder…', 'Delete key…', 'Delete folder…']) {
    await view.choose(action);
    await says(WARNING);
    if (action === 'Delete folder…') await says('The folder is also a key');
    await view.button('Cancel').click();
    await closed();
  }
  expect(await view.button('Got it').count()).toBe(0);
  await new LeasesView(page).open();
  await new LeasesView(page).row('694d8b1d8c332b01').click({ button: 'right' });
  await page.getByRole('menuitem', { name: 'Revoke…' }).click();
  await says('Its leases hold events');
});
